# The JavaScript package runs no simulations.
if for_browsers
    delivery_dep = ssbroute_dep
    subdir_done()
endif

delivery_library = static_library(
    'ssbroute-delivery',
    files(
        'judge/acknowledgement_log.cpp',
        'judge/candidate_steps.cpp',
        'judge/chronology.cpp',
        'judge/connections.cpp',
        'judge/coverage.cpp',
        'judge/covered_messages.cpp',
        'judge/decisions.cpp',
        'judge/delivery_validator.cpp',
        'judge/effects.cpp',
        'judge/history_state.cpp',
        'judge/judge.cpp',
        'judge/log_merge.cpp',
        'judge/obligations.cpp',
        'judge/omitted_retries.cpp',
        'judge/partner_log.cpp',
        'judge/paths.cpp',
        'judge/request_log.cpp',
        'judge/step_validator.cpp',
        'judge/validator.cpp',
        'rules/acknowledgement.cpp',
        'rules/delay.cpp',
        'rules/dynamic_routing.cpp',
        'rules/forwarding_count.cpp',
        'rules/mirroring.cpp',
        'rules/order.cpp',
        'simulation/arrival.cpp',
        'simulation/decision.cpp',
        'simulation/histories.cpp',
        'simulation/independence.cpp',
        'simulation/moment.cpp',
        'simulation/network.cpp',
        'simulation/network_state.cpp',
        'simulation/passing_on.cpp',
        'simulation/reasons.cpp',
        'timeline/configuration.cpp',
        'timeline/decided.cpp',
        'timeline/event_words.cpp',
        'timeline/message_index.cpp',
        'timeline/observation_words.cpp',
        'timeline/timeline.cpp',
    ),
    cpp_args: coverage_args,
    dependencies: ssbroute_dep,
)
delivery_dep = declare_dependency(link_with: delivery_library, dependencies: ssbroute_dep)

# What each file of this floor does, beside the file.
delivery_tests = executable(
    'delivery-tests',
    files(
        'judge/judge_test.cpp',
        'judge/tests/acknowledgement_test.cpp',
        'judge/tests/connection_test.cpp',
        'judge/tests/coverage_test.cpp',
        'judge/tests/cumulative_acknowledgement_test.cpp',
        'judge/tests/deliveries_test.cpp',
        'judge/tests/ending_test.cpp',
        'judge/tests/forwarding_test.cpp',
        'judge/tests/log_merge_test.cpp',
        'judge/tests/mirroring_test.cpp',
        'judge/tests/omitted_step_test.cpp',
        'judge/tests/order_test.cpp',
        'judge/tests/retry_test.cpp',
        'judge/tests/route_request_test.cpp',
        'judge/tests/second_target_test.cpp',
        'rules/acknowledgement_test.cpp',
        'rules/delay_test.cpp',
        'rules/dynamic_routing_test.cpp',
        'rules/forwarding_count_test.cpp',
        'rules/mirroring_test.cpp',
        'rules/order_test.cpp',
        'rules/reading_over_time_test.cpp',
        'simulation/histories_test.cpp',
        'simulation/independence_test.cpp',
        'simulation/network_test.cpp',
        'timeline/configuration_test.cpp',
        'timeline/timeline_test.cpp',
    ),
    dependencies: [delivery_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('delivery', delivery_tests, protocol: 'gtest', suite: ['units', 'delivery'])
# For spec/model/check_machines.py.
machine_steps = executable('machine-steps', 'rules/machine_steps.cpp', dependencies: delivery_dep, build_by_default: with_tests)
