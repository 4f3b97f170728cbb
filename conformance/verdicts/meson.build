# Profiles, and the verdict on one outcome. The bindings link this library, so it must not need the corpus.
outcome_judge_library = static_library(
    'ssbroute-outcome-judge',
    files(
        'evidence.cpp',
        'expected_steps.cpp',
        'generated_case.cpp',
        'outcome_text.cpp',
        'outcome_verdict.cpp',
        'permitted_paths.cpp',
        'profile.cpp',
        'reading_fit.cpp',
        'readings.cpp',
        'settled_readings.cpp',
        'suspects.cpp',
        'tolerance.cpp',
        'verdict.cpp',
        'wrong_outcome.cpp',
    ),
    dependencies: [decision_formats_dep, scenario_generation_dep],
    kwargs: part_of_testing_library,
)
outcome_judge_dep = declare_dependency(link_with: outcome_judge_library, dependencies: [decision_formats_dep, scenario_generation_dep])
if for_browsers
    subdir_done()
endif

# The verdict on one case, and known failures, for both `conform` and the testing library. It needs no processes, reports or timelines.
verdicts_library = static_library(
    'ssbroute-verdicts',
    files(
        'decision_verdict.cpp',
        'known_list.cpp',
        'ratchet.cpp',
        'reading_advice.cpp',
        'recorded_answers.cpp',
        'sampling_plan.cpp',
        'tally.cpp',
    ),
    dependencies: [outcome_judge_dep, derived_dep],
    kwargs: part_of_testing_library,
)
verdicts_dep = declare_dependency(link_with: verdicts_library, dependencies: [outcome_judge_dep, derived_dep])
