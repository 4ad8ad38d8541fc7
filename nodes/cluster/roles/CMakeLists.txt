# roles: a directory, a super-peer and an edge, each as its machines wired to this machine's ports.
hearth_layer(cluster_roles FOLDER nodes/cluster/roles
  SOURCES bandwidth_settings.cpp directory_role.cpp edge_role.cpp edge_site.cpp event_settings.cpp
    edge_health.cpp
    export_health.cpp fleet_settings.cpp replica_health.cpp store_settings.cpp super_peer_role.cpp
    certificate_file.cpp relay_gauges.cpp service_files.cpp service_store.cpp
    disk_reserve.cpp roster.cpp server_overview.cpp history_sender.cpp
  HEADERS bandwidth_settings.hpp edge_role.hpp edge_site.hpp event_settings.hpp fleet_settings.hpp
    certificate_orders.hpp edge_health.hpp
    export_health.hpp replica_health.hpp roles.hpp store_settings.hpp certificate_file.hpp
    relay_gauges.hpp service_files.hpp service_store.hpp disk_reserve.hpp repeating.hpp roster.hpp
    server_overview.hpp history_sender.hpp
  PUBLIC hearth::node_fleet hearth::node_process hearth::node_settings hearth::node_site
    hearth::node_events
  PRIVATE
    hearth::node_cluster hearth::node_storage hearth::storage_rocks hearth::node_edge
    hearth::node_relay hearth::input fmt::fmt nlohmann_json::nlohmann_json PkgConfig::TOMLPLUSPLUS)
