# process: the actor system of a node, and the sockets through which operators reach it.
hearth_layer(node_process FOLDER nodes/common/process
  SOURCES
    drain_socket.cpp log_copy.cpp node_process.cpp operator_socket.cpp order_desk.cpp
    password_workers.cpp running_nodes.cpp runtime_door.cpp short_node.cpp
    node_list_keeper.cpp node_options.cpp root_census_file.cpp avatar_workers.cpp
  HEADERS
    actor_input.hpp actor_system.hpp drain_socket.hpp log_copy.hpp node_options.hpp node_process.hpp
    operator_socket.hpp order_desk.hpp password_workers.hpp running_nodes.hpp runtime_door.hpp
    short_node.hpp system_clock.hpp node_list_keeper.hpp root_census_file.hpp avatar_workers.hpp
  INTERNAL edge_finder_actor.hpp log_options.hpp
  PUBLIC
    hearth::actors hearth::node_health hearth::node_link hearth::node_support hearth::node_store
  PRIVATE
    hearth::edge_machines hearth::node_admin hearth::node_storage hearth::storage_rocks fmt::fmt
    hearth::fleet_machines hearth::input_bounds nlohmann_json::nlohmann_json)
