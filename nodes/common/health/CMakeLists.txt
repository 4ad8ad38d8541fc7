# health: the checks that every role has, and how many peers a machine has room for.
hearth_layer(node_health FOLDER nodes/common/health
  SOURCES
    connection_tracking.cpp disk_health.cpp health_monitor.cpp link_health.cpp restart_health.cpp
    server_room.cpp
  HEADERS
    connection_tracking.hpp disk_health.hpp health_monitor.hpp link_health.hpp outcome_metrics.hpp
    restart_health.hpp server_room.hpp
  PUBLIC hearth::actors hearth::health hearth::node_support hearth::node_store
  PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
