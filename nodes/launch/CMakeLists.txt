# launch: the settings of every role, and the supervisor of `hearth serve` and `hearth up`.
hearth_find_package(OpenSSL 3)
hearth_layer(node_launch FOLDER nodes/launch
  SOURCES child.cpp cluster_plan.cpp order.cpp port_book.cpp ready_file.cpp role_settings.cpp
    serve.cpp server_edge.cpp status_text.cpp succession.cpp supervisor.cpp supervisor_orders.cpp
    server_setup_text.cpp test_ca.cpp tls_tools.cpp first_start.cpp server_admin.cpp
  HEADERS back_off.hpp child.hpp cluster_plan.hpp options.hpp order.hpp port_book.hpp ready_file.hpp
    role_settings.hpp serve.hpp server_edge.hpp status_text.hpp succession.hpp supervisor.hpp
    server_setup_text.hpp test_ca.hpp tls_tools.hpp first_start.hpp server_admin.hpp
  PUBLIC hearth::home_roles hearth::cluster_roles hearth::node_cluster hearth::node_network
  PRIVATE
    hearth::node_client hearth::node_sandbox fmt::fmt hearth::input_bounds
    nlohmann_json::nlohmann_json
    OpenSSL::Crypto PkgConfig::TOMLPLUSPLUS)
