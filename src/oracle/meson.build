# Explores, samples and explains decisions.
oracle_sources = files(
    'answer.cpp',
    'decision_words.cpp',
    'explanation.cpp',
    'exploration.cpp',
    'follow.cpp',
    'sample.cpp',
    'trace.cpp',
    'why_not.cpp',
)
oracle_tests = files(
    'answer_test.cpp',
    'explanation_test.cpp',
    'exploration_test.cpp',
    'follow_test.cpp',
    'profile_test.cpp',
    'sample_test.cpp',
    'trace_test.cpp',
    'why_not_test.cpp',
)
install_headers(
    'answer.hpp',
    'exploration.hpp',
    'limits.hpp',
    'picks.hpp',
    'profile.hpp',
    'sample.hpp',
    'trace.hpp',
    subdir: 'ssbroute/oracle',
)
