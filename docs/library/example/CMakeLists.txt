cmake_minimum_required(VERSION 3.20)
project(my_router CXX)

find_package(ssbroute 0.9 REQUIRED)
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)

add_executable(router-test router_test.cpp)
target_link_libraries(router-test ssbroute::testing GTest::gtest_main rapidcheck)

enable_testing()
include(GoogleTest)
gtest_discover_tests(router-test WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}" NO_PRETTY_VALUES)
