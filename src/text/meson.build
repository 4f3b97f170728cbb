# String helpers. They depend on nothing else in the project.
text_sources = files(
    'escape.cpp',
    'phrases.cpp',
    'typos.cpp',
    'utf_8.cpp',
    'wildcard.cpp',
)
text_tests = files(
    'escape_test.cpp',
    'phrases_test.cpp',
    'utf_8_test.cpp',
    'wildcard_test.cpp',
)
