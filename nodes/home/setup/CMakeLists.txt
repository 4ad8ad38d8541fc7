# setup: the first run in a browser: choosing media folders, joining a server, and autostart.
set(embedded common.conf hearth-home.service.in)
list(TRANSFORM embedded PREPEND "${CMAKE_SOURCE_DIR}/deploy/systemd/")
set(embedded_source "${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp")
set(embed_script "${CMAKE_SOURCE_DIR}/nodes/home/api/embed_files.cmake")
add_custom_command(OUTPUT "${embedded_source}"
  COMMAND "${CMAKE_COMMAND}" "-DOUT=${embedded_source}" "-DFILES=${embedded}"
    -DFOLDER=home/setup -DNAMESPACE=setup -P "${embed_script}"
  DEPENDS ${embedded} "${embed_script}" VERBATIM)

hearth_layer(node_setup FOLDER nodes/home/setup
  SOURCES autostart.cpp disk_reader.cpp folder_picker.cpp home_setup.cpp setup_routes.cpp
  HEADERS autostart.hpp disk_reader.hpp folder_picker.hpp home_setup.hpp setup_routes.hpp
  INTERNAL embedded_files.hpp
  PUBLIC hearth::node_http hearth::node_support
  PRIVATE hearth::node_api hearth::node_sandbox fmt::fmt nlohmann_json::nlohmann_json)
target_sources(hearth_node_setup PRIVATE "${embedded_source}")
hearth_alone("${embedded_source}")
