# setup: the first run in a browser: choosing media folders, and joining a server.
hearth_layer(node_setup FOLDER nodes/home/setup
  SOURCES disk_reader.cpp folder_picker.cpp home_setup.cpp setup_routes.cpp
  HEADERS disk_reader.hpp folder_picker.hpp home_setup.hpp setup_routes.hpp
  PUBLIC hearth::node_http hearth::node_support
  PRIVATE hearth::node_api fmt::fmt nlohmann_json::nlohmann_json)
