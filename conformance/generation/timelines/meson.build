# Random networks and timelines.
timeline_generation_library = static_library(
    'ssbroute-timeline-generation',
    files('networks.cpp', 'simpler_timelines.cpp', 'timelines.cpp'),
    dependencies: [scenario_generation_dep, delivery_dep],
)
generation_dep = declare_dependency(link_with: timeline_generation_library, dependencies: [scenario_generation_dep, delivery_dep])
