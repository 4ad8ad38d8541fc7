hearth_test(nodes_setup IN nodes_home
  SOURCES nodes/home/setup/disk_reader_test.cpp nodes/home/setup/folder_picker_test.cpp
  LINKS hearth::node_setup)
