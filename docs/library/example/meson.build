project('my-router', 'cpp', default_options: 'cpp_std=c++20')

dependencies = [
    dependency('ssbroute-testing'),
    dependency('gtest', main: true),
    dependency('rapidcheck', method: 'cmake', modules: ['rapidcheck']),
]
test('router', executable('router-test', 'router_test.cpp', dependencies: dependencies), timeout: 300)
