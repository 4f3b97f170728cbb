# Maps of a diagnosis.
map_library = static_library(
    'ssbroute-map',
    files('estate_map.cpp', 'grouping.cpp', 'map_graph.cpp', 'map_svg.cpp', 'map_words.cpp'),
    dependencies: [diagnosis_dep, picture_dep],
)
map_dep = declare_dependency(link_with: map_library, dependencies: [diagnosis_dep, picture_dep])
