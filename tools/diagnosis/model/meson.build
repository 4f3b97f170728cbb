# The values that the importer and the diagnosis share.
diagnosis_model_library = static_library('ssbroute-diagnosis-model', files('doubt.cpp', 'fix_script.cpp', 'host_and_port.cpp', 'host_domains.cpp', 'listener_role.cpp', 'server_identity.cpp'), include_directories: tools_include, dependencies: sql_dep)
diagnosis_model_dep = declare_dependency(link_with: diagnosis_model_library, include_directories: tools_include, dependencies: sql_dep)
