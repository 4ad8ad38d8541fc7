# cli: the program `hearth`, at build/PRESET/hearth. Commands are a library, so that tests link it.
hearth_layer(cli FOLDER nodes/cli
  SOURCES access/commands.cpp access/grant_requests.cpp access/grant_text.cpp
    account/account_commands.cpp account/device_commands.cpp account/joining.cpp
    account/leaving_commands.cpp account/page_commands.cpp account/page_text.cpp
    account/pair_commands.cpp account/recover_command.cpp
    account/recovery_key_io.cpp account/secret_input.cpp account/share_commands.cpp
    account_commands.cpp api_command.cpp client_commands.cpp cluster_commands.cpp cluster_text.cpp
    config_commands.cpp doctor/doctor_command.cpp doctor/machine_steps.cpp doctor/media_steps.cpp
    doctor/network_steps.cpp drain_commands.cpp drill_command.cpp edge_commands.cpp
    events/commands.cpp export/export_command.cpp export/export_text.cpp export/restore_command.cpp
    https/commands.cpp lan/item_lookup.cpp lan/lan_command.cpp lan/play_commands.cpp
    lan/dlna_commands.cpp lan/screen_commands.cpp outside_commands.cpp
    lan/visit_commands.cpp library_access.cpp local_nodes.cpp node_commands.cpp node_status.cpp
    quota_command.cpp recovery/recover_command.cpp recovery/stopped_folder.cpp role_commands.cpp
    autostart_commands.cpp remembered_choices.cpp role_flags.cpp backup/commands.cpp
    doctor/data_steps.cpp doctor/browser_path.cpp doctor/server_load.cpp
    role_joining.cpp serve/server_commands.cpp service/commands.cpp store_lookup.cpp
    stress/command.cpp stress/find_target.cpp trust/node_entry.cpp trust/trust_commands.cpp
    trust/sign_review.cpp serve/change_commands.cpp
    up/drill_tasks.cpp up/edge_tasks.cpp up/up_commands.cpp version_command.cpp
    start_commands.cpp trust/root_commands.cpp export/exported_lists.cpp cluster_check.cpp
    help_examples.cpp page/cluster_watch.cpp page/demo_routes.cpp page/page_commands.cpp
    up/sample_library.cpp up/summary.cpp doctor/local_name.cpp
    support/accounts_command.cpp support/change_notes.cpp support/history_command.cpp
    support/leaving_commands.cpp support/lookup_command.cpp support/service_settings.cpp
    support/support_session.cpp support/support_text.cpp support/typed_account.cpp
  HEADERS access/commands.hpp access/grant_requests.hpp access/grant_text.hpp account/commands.hpp
    account/joining.hpp account/page_text.hpp account/recovery_key_io.hpp
    account/secret_input.hpp api_command.hpp cluster_text.hpp command.hpp doctor/doctor_command.hpp
    doctor/machine_steps.hpp doctor/media_steps.hpp doctor/network_steps.hpp doctor/verdict.hpp
    events/commands.hpp export/export_text.hpp https/commands.hpp lan/commands.hpp
    lan/item_lookup.hpp lan/lan_command.hpp library_access.hpp local_nodes.hpp node_status.hpp
    recovery/stopped_folder.hpp remembered_choices.hpp role_flags.hpp role_joining.hpp
    service/commands.hpp store_lookup.hpp backup/commands.hpp doctor/data_steps.hpp
    stress/command.hpp stress/find_target.hpp trust/node_entry.hpp up/edge_tasks.hpp
    doctor/browser_path.hpp doctor/server_load.hpp outside_commands.hpp trust/root_commands.hpp
    trust/sign_review.hpp
    export/exported_lists.hpp cluster_check.hpp embedded_files.hpp page/cluster_watch.hpp
    page/demo_routes.hpp up/sample_library.hpp up/summary.hpp doctor/local_name.hpp
    support/change_notes.hpp support/commands.hpp support/service_settings.hpp
    support/support_session.hpp support/support_text.hpp support/typed_account.hpp
  PUBLIC hearth::cli_library hearth::node_launch CLI11::CLI11
  PRIVATE
    hearth::account_prober hearth::node_publish hearth::node_query hearth::node_stress fmt::fmt
    nlohmann_json::nlohmann_json hearth::node_store hearth::node_http hearth::edge_machines
    hearth::node_sandbox PkgConfig::TOMLPLUSPLUS)

set(embedded nodes/cli/examples.txt deploy/sample_library.sh web/public/icon.svg
  web/cluster/index.html web/cluster/page.css web/cluster/page.js web/cluster/picture.js
  web/cluster/demo.js)
hearth_embed(cli cli ${embedded})

add_executable(hearth main.cpp)
target_link_libraries(hearth PRIVATE hearth::cli)
add_dependencies(hearth hearth-prober)  # it stands beside and is started by `hearth home`
set_target_properties(hearth PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")

# The commands that need only the API of a running gateway.
hearth_layer(cli_library FOLDER nodes/cli/library
  SOURCES get_command.cpp import_file.cpp library_commands.cpp output_file.cpp open_command.cpp
    personal_commands.cpp path_command.cpp transfer_commands.cpp browser.cpp
  HEADERS get_command.hpp import_file.hpp library_commands.hpp output_file.hpp open_command.hpp
    personal_commands.hpp path_command.hpp transfer_commands.hpp browser.hpp
  PUBLIC hearth::node_client hearth::node_support
  PRIVATE hearth::input hearth::machines hearth::node_import hearth::node_sandbox
    hearth::node_socket fmt::fmt)

add_subdirectory(drill)
