cmake_minimum_required(VERSION 3.20)
project(my_router CXX)

find_package(ssbroute 0.12 REQUIRED)
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)

add_executable(router-test router_test.cpp)
target_link_libraries(router-test ssbroute::testing GTest::gtest_main rapidcheck)

enable_testing()
# One test for each macro in router_test.cpp. The expression fails a name that matches no test.
foreach(name Conformance Random)
    add_test(NAME ${name} COMMAND router-test --gtest_filter=${name}.* WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}")
    set_tests_properties(${name} PROPERTIES FAIL_REGULAR_EXPRESSION "Running 0 tests")
endforeach()
