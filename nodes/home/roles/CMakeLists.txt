# roles: a home and a gateway, each as its machines wired to the ports of this machine.
hearth_find_modules(ICU_I18N icu-i18n icu-uc)
hearth_layer(home_roles FOLDER nodes/home/roles
  SOURCES api_login.cpp device_gateway.cpp direct_options.cpp gateway_role.cpp home_account.cpp
    home_folder.cpp home_health.cpp home_https.cpp home_join.cpp home_node.cpp home_role.cpp
    home_settings.cpp https_settings.cpp lan_options.cpp lan_services.cpp setup_wiring.cpp
    index_port.cpp home_outside.cpp new_program.cpp app_settings.cpp part_options.cpp
    home_greeting.cpp home_runner.cpp direct_port.cpp home_screens.cpp sleep_inhibitor.cpp
    home_watch.cpp host_zone.cpp
  HEADERS api_login.hpp device_gateway.hpp direct_options.hpp home_account.hpp home_folder.hpp
    home_health.hpp home_https.hpp home_join.hpp home_node.hpp home_settings.hpp https_settings.hpp
    lan_options.hpp lan_services.hpp roles.hpp setup_wiring.hpp home_greeting.hpp direct_port.hpp
    index_port.hpp home_outside.hpp new_program.hpp app_settings.hpp part_options.hpp
    home_runner.hpp home_screens.hpp sleep_inhibitor.hpp home_watch.hpp host_zone.hpp
  PUBLIC hearth::node_account hearth::node_process hearth::node_settings
    hearth::node_api hearth::node_renderer hearth::node_visit hearth::node_https hearth::node_setup
    hearth::node_jellyfin
    hearth::node_lan hearth::node_backup hearth::node_screen
  PRIVATE
    hearth::node_storage hearth::storage_rocks hearth::node_dialler hearth::node_reach
    hearth::node_outside PkgConfig::ICU_I18N
    hearth::node_gateway hearth::node_home fmt::fmt hearth::input_bounds
    nlohmann_json::nlohmann_json)
