# The verdict on one decision, and known failures, for both `conform` and the testing library. It needs no processes, reports or timelines.
verdicts_library = static_library(
    'ssbroute-verdicts',
    files(
        'decision_verdict.cpp',
        'evidence.cpp',
        'expected_steps.cpp',
        'generated_case.cpp',
        'known_list.cpp',
        'outcome_text.cpp',
        'profile.cpp',
        'ratchet.cpp',
        'reading_fit.cpp',
        'readings.cpp',
        'sampling_plan.cpp',
        'tolerance.cpp',
        'verdict.cpp',
    ),
    dependencies: derived_dep,
    kwargs: part_of_testing_library,
)
verdicts_dep = declare_dependency(link_with: verdicts_library, dependencies: derived_dep)
