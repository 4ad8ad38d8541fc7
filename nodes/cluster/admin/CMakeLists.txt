# cluster: signing node lists, changing members, exports and recovery.
hearth_layer(node_cluster FOLDER nodes/cluster/admin
  SOURCES
    catching_up.cpp cluster_client.cpp key_file.cpp list_signing.cpp member_change.cpp
    node_list_text.cpp nodes_file.cpp recovery_plan.cpp recovery_text.cpp stopped_directory.cpp
    store_folder.cpp store_plan.cpp root_replacement.cpp
    server_change.cpp server_entry.cpp server_folder.cpp edge_domain.cpp
    last_export.cpp server_files.cpp service_findings.cpp known_edges.cpp
    node_sets.cpp change_plan.cpp change_signer.cpp list_review.cpp local_directory.cpp
    signing_record.cpp signing_request.cpp cluster_port.cpp history_outbox.cpp
  HEADERS
    catching_up.hpp cluster_client.hpp key_file.hpp list_signing.hpp member_change.hpp
    node_list_text.hpp nodes_file.hpp recovery_plan.hpp recovery_text.hpp stopped_directory.hpp
    store_folder.hpp store_plan.hpp root_replacement.hpp
    server_change.hpp server_entry.hpp server_folder.hpp edge_domain.hpp
    last_export.hpp server_files.hpp service_findings.hpp known_edges.hpp
    node_sets.hpp change_plan.hpp change_signer.hpp list_review.hpp local_directory.hpp
    signing_record.hpp signing_request.hpp cluster_port.hpp history_outbox.hpp
  PUBLIC hearth::node_account hearth::node_process
  PRIVATE
    hearth::node_storage hearth::storage_rocks fmt::fmt nlohmann_json::nlohmann_json
    hearth::fleet_machines PkgConfig::TOMLPLUSPLUS)
