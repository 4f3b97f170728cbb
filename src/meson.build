# The library, floor by floor: model, routing, oracle, formats. Arrows run down only.
source_include = include_directories('.')

configure_file(
    input: 'model/version.hpp.in',
    output: 'version.hpp',
    configuration: {'VERSION': meson.project_version()},
)

library_sources = files(
    'model/address.cpp',
    'model/broker_identifier.cpp',
    'model/instance.cpp',
    'model/outcome.cpp',
    'model/outcome_words.cpp',
    'model/phrases.cpp',
    'model/reserved_words.cpp',
    'model/route_index.cpp',
    'model/route_set.cpp',
    'model/routing_table.cpp',
    'model/scenario.cpp',
    'model/tsql_text.cpp',
    'model/typos.cpp',
    'model/utf_8.cpp',
    'model/utc_time.cpp',
    'routing/choosing_a_route.cpp',
    'routing/enabled_databases.cpp',
    'routing/finding_matching_routes.cpp',
    'routing/locating_the_destination_service.cpp',
    'routing/route_definition.cpp',
    'routing/routes_in_scope.cpp',
    'routing/routing_process.cpp',
    'routing/sending_on.cpp',
    'oracle/answer.cpp',
    'oracle/exploration.cpp',
    'oracle/explanation.cpp',
    'oracle/follow.cpp',
    'oracle/sample.cpp',
    'oracle/trace.cpp',
    'oracle/why_not.cpp',
)

# The program has the library inside; other programs link it as they like.
ssbroute_library = static_library(
    'ssbroute',
    library_sources,
    include_directories: source_include,
    cpp_args: coverage_args,
    dependencies: [expected, fmt, test_build_dep],
    install: true,
)
shared_ssbroute_library = []
if get_option('default_library') != 'static'
    shared_ssbroute_library = shared_library(
        'ssbroute',
        link_whole: ssbroute_library,
        dependencies: fmt,
        version: meson.project_version(),
        # Increase this and rename the Debian package when an installed type changes its layout, as Profile does with a new reading.
        soversion: '1',
        install: true,
    )
endif
# Installed headers include each other by relative path, so that a user's own model/route.hpp cannot replace ours.
install_headers(
    'model/address.hpp',
    'model/ascii.hpp',
    'model/broker_identifier.hpp',
    'model/error.hpp',
    'model/hashing.hpp',
    'model/instance.hpp',
    'model/message.hpp',
    'model/outcome.hpp',
    'model/route.hpp',
    'model/route_set.hpp',
    'model/routing_table.hpp',
    'model/scenario.hpp',
    'model/service_name.hpp',
    'model/utc_time.hpp',
    subdir: 'ssbroute/model',
)
install_headers(
    'routing/arbiter.hpp',
    'routing/observer.hpp',
    'routing/reading.hpp',
    'routing/route_definition.hpp',
    'routing/routing_process.hpp',
    'routing/rule.hpp',
    subdir: 'ssbroute/routing',
)
install_headers(
    'oracle/answer.hpp',
    'oracle/explanation.hpp',
    'oracle/exploration.hpp',
    'oracle/follow.hpp',
    'oracle/limits.hpp',
    'oracle/picks.hpp',
    'oracle/profile.hpp',
    'oracle/sample.hpp',
    'oracle/trace.hpp',
    subdir: 'ssbroute/oracle',
)
install_headers('ssbroute.hpp', subdir: 'ssbroute')

ssbroute_dep = declare_dependency(
    link_with: ssbroute_library,
    include_directories: source_include,
    dependencies: [expected, fmt, test_build_dep],
)
meson.override_dependency('ssbroute', ssbroute_dep)
if not json.found()
    subdir_done()
endif

# Writes texts into C++ files.
embed = files('embed.py')
bundle = files('../golden/bundle.py')

# JSON is above the library: model, routing and oracle know none.
formats_sources = files(
    'json/answer_json.cpp',
    'json/document_builder.cpp',
    'json/explanation_json.cpp',
    'json/follow_json.cpp',
    'json/json_text.cpp',
    'json/object_reader.cpp',
    'json/own_formats.cpp',
    'json/scenario_json.cpp',
    'files/source.cpp',
    'files/text_encoding.cpp',
)
if not for_browsers
    formats_sources += files('files/files.cpp', 'json/corpus.cpp', 'json/golden_json.cpp', 'json/json_patch.cpp')
endif
formats_library = static_library('ssbroute-formats', formats_sources, dependencies: [ssbroute_dep, json], build_by_default: whole)
decision_formats_dep = declare_dependency(link_with: formats_library, dependencies: [ssbroute_dep, json])

decision_words_library = static_library(
    'ssbroute-decision-words',
    'picture/decision_words.cpp',
    dependencies: ssbroute_dep,
    build_by_default: whole,
)
if not whole
    subdir_done()
endif

subdir('delivery')

# The formats that need the rules over time.
formats_dep = decision_formats_dep
if not for_browsers
    timeline_formats_library = static_library(
        'ssbroute-timeline-formats',
        files(
            'json/golden_timeline_json.cpp',
            'json/history_json.cpp',
            'json/protocol_json.cpp',
            'json/recording_json.cpp',
            'json/timeline_corpus.cpp',
            'json/timeline_json.cpp',
            'json/write_timeline.cpp',
        ),
        dependencies: [decision_formats_dep, delivery_dep],
    )
    formats_dep = declare_dependency(link_with: timeline_formats_library, dependencies: [decision_formats_dep, delivery_dep])
endif

# What each file of these floors does, beside the file; formats and cli test themselves.
unit_tests = executable(
    'unit-tests',
    files(
        'model/address_test.cpp',
        'model/ascii_test.cpp',
        'model/broker_identifier_test.cpp',
        'model/hashing_test.cpp',
        'model/instance_test.cpp',
        'model/outcome_test.cpp',
        'model/outcome_words_test.cpp',
        'model/phrases_test.cpp',
        'model/route_set_test.cpp',
        'model/routing_table_test.cpp',
        'model/scenario_test.cpp',
        'model/service_name_test.cpp',
        'model/tsql_text_test.cpp',
        'model/utc_time_test.cpp',
        'model/utf_8_test.cpp',
        'oracle/answer_test.cpp',
        'oracle/explanation_test.cpp',
        'oracle/exploration_test.cpp',
        'oracle/follow_test.cpp',
        'oracle/profile_test.cpp',
        'oracle/sample_test.cpp',
        'oracle/trace_test.cpp',
        'oracle/why_not_test.cpp',
        'routing/choosing_a_route_test.cpp',
        'routing/finding_matching_routes_test.cpp',
        'routing/locating_the_destination_service_test.cpp',
        'routing/reading_test.cpp',
        'routing/route_definition_test.cpp',
        'routing/routes_in_scope_test.cpp',
        'routing/routing_process_test.cpp',
        'routing/rule_test.cpp',
        'routing/sending_on_test.cpp',
    ),
    dependencies: [ssbroute_dep, gtest, gmock],
    # What tests do is short; compiling them is not.
    override_options: 'optimization=0',
)
test('unit', unit_tests, protocol: 'gtest', suite: ['units', 'model', 'routing', 'oracle', 'specification'])
