hearth_test(nodes_store IN nodes_common
  SOURCES
    nodes/common/store/contract_test.cpp nodes/common/store/folder_test.cpp
    nodes/common/store/s3_faults_test.cpp nodes/common/store/s3_settings_test.cpp
  LINKS hearth::node_store hearth::node_support fmt::fmt)
