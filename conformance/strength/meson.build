# How well the conformance cases catch bugs that are confined to one code path.
case_strength = executable(
    'case-strength',
    files('case_strength.cpp', 'conditional_faults.cpp', 'rule_contexts.cpp', 'sample_scenarios.cpp'),
    dependencies: conformance_dep,
)
test('rules in context', case_strength, args: [golden_directory, 'contexts'], suite: ['derived', 'long'], timeout: 300)
test('conditional faults', case_strength, args: [golden_directory, 'faults'], suite: ['derived', 'long'], timeout: 300)
