# lan: a home's address for phones and other computers in its own network or VPN.
hearth_layer(node_lan FOLDER nodes/home/lan
  SOURCES app_discovery.cpp known_address.cpp lan_choice.cpp lan_front.cpp
    lan_routes.cpp vpn.cpp
  HEADERS known_address.hpp lan_choice.hpp lan_front.hpp lan_routes.hpp vpn.hpp
  INTERNAL app_discovery.hpp
  PUBLIC hearth::node_api hearth::node_dlna hearth::node_process
  PRIVATE hearth::node_sandbox fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)
