# setup: the first run in a browser, and looking after the home there later.
set(embedded common.conf hearth-home.service.in)
list(TRANSFORM embedded PREPEND "${CMAKE_SOURCE_DIR}/deploy/systemd/")

hearth_layer(node_setup FOLDER nodes/home/setup
  SOURCES autostart.cpp folder_picker.cpp home_setup.cpp setup_routes.cpp
    backup_routes.cpp folder_answers.cpp health_routes.cpp manage_routes.cpp import_route.cpp
    held_input.cpp program_watch.cpp upkeep.cpp dlna_routes.cpp
  HEADERS autostart.hpp disk_reader.hpp folder_picker.hpp home_setup.hpp setup_routes.hpp
    manage_routes.hpp folder_answers.hpp held_input.hpp program_watch.hpp upkeep.hpp dlna_routes.hpp
  INTERNAL backup_routes.hpp embedded_files.hpp health_routes.hpp
    import_route.hpp
  PUBLIC hearth::node_http hearth::node_process hearth::node_sandbox hearth::node_support
  PRIVATE hearth::node_api hearth::node_backup hearth::node_dlna fmt::fmt
    hearth::node_import hearth::input_bounds nlohmann_json::nlohmann_json)
hearth_embed(node_setup setup ${embedded})
