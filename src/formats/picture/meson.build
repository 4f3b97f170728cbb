# Pictures of decisions and histories: above the library, without JSON and files.
picture_sources = files(
    'decision_picture.cpp',
    'dot.cpp',
    'escape.cpp',
    'flowchart.cpp',
    'mermaid.cpp',
    'svg.cpp',
    'svg_blocks.cpp',
    'typesetting.cpp',
)
if not for_browsers
    picture_sources += files('sequence_diagram.cpp')
endif
picture_library = static_library('ssbroute-picture', picture_sources, dependencies: delivery_dep)
picture_dep = declare_dependency(link_with: picture_library, dependencies: delivery_dep)

picture_tests = executable(
    'picture-tests',
    files('decision_picture_test.cpp', 'escape_test.cpp', 'typesetting_test.cpp'),
    dependencies: [picture_dep, pugixml, gtest, gmock],
    override_options: 'optimization=0',
)
test('pictures', picture_tests, protocol: 'gtest', suite: ['units', 'picture'])
