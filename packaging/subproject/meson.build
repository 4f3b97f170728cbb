# The dependencies that a parent project gets. Their headers are spelled as when installed: <ssbroute/ssbroute.hpp>.
meson.override_dependency('ssbroute', declare_dependency(dependencies: ssbroute_dep, include_directories: public_include))
if json.found() and not for_browsers
    meson.override_dependency('ssbroute-testing', testing_dep)
endif
