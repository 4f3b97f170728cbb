google_benchmark = dependency('benchmark', required: false)
if google_benchmark.found()
    executable('decision-benchmark', 'decision_benchmark.cpp', dependencies: [ssbroute_dep, google_benchmark])
    executable('json-echo', 'json_echo.cpp', dependencies: json)
endif

executable('delivery-benchmark', 'delivery_benchmark.cpp', dependencies: delivery_dep)
executable('in-process-benchmark', 'in_process_benchmark.cpp', dependencies: testing_dep)
