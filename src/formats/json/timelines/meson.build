# The JSON formats that need the rules over time. The JavaScript package has none of them.
if for_browsers
    formats_dep = decision_formats_dep
    subdir_done()
endif

timeline_formats_library = static_library(
    'ssbroute-timeline-formats',
    files(
        'golden_timeline_json.cpp',
        'history_json.cpp',
        'protocol_json.cpp',
        'recording_json.cpp',
        'timeline_corpus.cpp',
        'timeline_json.cpp',
        'write_timeline.cpp',
    ),
    dependencies: [decision_formats_dep, delivery_dep],
)
formats_dep = declare_dependency(link_with: timeline_formats_library, dependencies: [decision_formats_dep, delivery_dep])
