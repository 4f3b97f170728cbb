# The JavaScript package runs no simulations.
if for_browsers
    delivery_dep = ssbroute_dep
    subdir_done()
endif

delivery_library = static_library(
    'ssbroute-delivery',
    files(
        'history/histories.cpp',
        'history/independence.cpp',
        'history/judge.cpp',
        'rules/acknowledgement.cpp',
        'rules/delay.cpp',
        'rules/dynamic_routing.cpp',
        'rules/forwarding_count.cpp',
        'rules/mirroring.cpp',
        'rules/order.cpp',
        'simulation/arrival.cpp',
        'simulation/configuration.cpp',
        'simulation/decided.cpp',
        'simulation/decision.cpp',
        'simulation/event_words.cpp',
        'simulation/message_index.cpp',
        'simulation/moment.cpp',
        'simulation/network.cpp',
        'simulation/network_state.cpp',
        'simulation/observation_words.cpp',
        'simulation/passing_on.cpp',
        'simulation/reasons.cpp',
        'simulation/timeline.cpp',
        'simulation/trace_route.cpp',
        'simulation/what_if.cpp',
        'validation/chronology.cpp',
        'validation/decisions.cpp',
        'validation/delivery_validator.cpp',
        'validation/effects.cpp',
        'validation/ledger.cpp',
        'validation/moves.cpp',
        'validation/obligations.cpp',
        'validation/omitted_retries.cpp',
        'validation/partner_log.cpp',
        'validation/paths.cpp',
        'validation/request_log.cpp',
        'validation/step_validator.cpp',
        'validation/validator.cpp',
    ),
    cpp_args: coverage_args,
    dependencies: ssbroute_dep,
)
delivery_dep = declare_dependency(link_with: delivery_library, dependencies: ssbroute_dep)

# What each file of this floor does, beside the file.
delivery_tests = executable(
    'delivery-tests',
    files(
        'rules/acknowledgement_test.cpp',
        'simulation/configuration_test.cpp',
        'rules/delay_test.cpp',
        'rules/dynamic_routing_test.cpp',
        'rules/forwarding_count_test.cpp',
        'history/histories_test.cpp',
        'history/independence_test.cpp',
        'history/judge_test.cpp',
        'rules/mirroring_test.cpp',
        'simulation/network_test.cpp',
        'rules/order_test.cpp',
        'rules/reading_over_time_test.cpp',
        'simulation/timeline_test.cpp',
        'simulation/trace_route_test.cpp',
        'validation/validator_test.cpp',
        'simulation/what_if_test.cpp',
    ),
    dependencies: [delivery_dep, gtest, gmock],
    override_options: 'optimization=0',
)
test('delivery', delivery_tests, protocol: 'gtest', suite: ['units', 'delivery'])
# For spec/model/check_machines.py.
machine_steps = executable('machine-steps', 'rules/machine_steps.cpp', dependencies: delivery_dep, build_by_default: with_tests)
