# The newest conda-forge toolchain, for a build with -Ddiagnosis=disabled. See docs/installation.md.
name: ssbroute
channels:
  - conda-forge
  - nodefaults
dependencies:
  - gxx
  - meson
  - ninja
  - cmake
  - pkg-config
  - cli11
  - cpp-expected
  - fmt
  - nlohmann_json
  - pugixml
  - utfcpp
  # For -Dtests=enabled.
  - gtest
  - gmock
  - benchmark
  - rapidcheck
  # Optional. Tests that need a missing tool are skipped.
  - bats-core
  - clingo
  - jsonpatch
  - jsonschema
