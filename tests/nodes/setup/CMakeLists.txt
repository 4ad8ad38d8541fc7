hearth_test(nodes_setup
  SOURCES nodes/setup/disk_reader_test.cpp nodes/setup/folder_picker_test.cpp
  LINKS hearth::node_setup)
