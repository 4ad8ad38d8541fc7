# visit: shows chosen folders to the allowed devices of somebody else's LAN, for a limited time.
hearth_layer(node_visit FOLDER nodes/home/visit
  SOURCES
    folder_choice.cpp surroundings.cpp visit_routes.cpp visit_service.cpp
    household_source.cpp visit_source.cpp
  HEADERS
    folder_choice.hpp surroundings.hpp visit_routes.hpp visit_service.hpp
    household_source.hpp visit_source.hpp
  PUBLIC hearth::node_dlna hearth::visit_policy
  PRIVATE hearth::node_api fmt::fmt nlohmann_json::nlohmann_json)
