hearth_test(nodes_store
  SOURCES
    nodes/store/contract_test.cpp nodes/store/folder_test.cpp nodes/store/s3_faults_test.cpp
    nodes/store/s3_settings_test.cpp
  LINKS hearth::node_store hearth::node_support fmt::fmt)
