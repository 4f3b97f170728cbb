# The rules for one decision.
routing_sources = files(
    'choosing_a_route.cpp',
    'enabled_databases.cpp',
    'finding_matching_routes.cpp',
    'locating_the_destination_service.cpp',
    'route_definition.cpp',
    'routes_in_scope.cpp',
    'routing_process.cpp',
    'sending_on.cpp',
)
routing_tests = files(
    'choosing_a_route_test.cpp',
    'finding_matching_routes_test.cpp',
    'list_cache_test.cpp',
    'locating_the_destination_service_test.cpp',
    'reading_test.cpp',
    'route_definition_test.cpp',
    'routes_in_scope_test.cpp',
    'routing_process_test.cpp',
    'rule_test.cpp',
    'sending_on_test.cpp',
)
install_headers(
    'arbiter.hpp',
    'observer.hpp',
    'reading.hpp',
    'routing_process.hpp',
    'rule.hpp',
    subdir: 'ssbroute/routing',
)
