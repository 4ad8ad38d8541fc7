# network: an emulated network between the processes of `hearth up`, for drills.
hearth_layer(node_network FOLDER nodes/drills
  SOURCES
    network/emulated_network.cpp network/emulator.cpp network/host.cpp network/network_order.cpp
    network/ways.cpp
  HEADERS
    network/emulated_network.hpp network/host.hpp network/network_order.hpp network/ways.hpp
  INTERNAL network/emulator.hpp
  PUBLIC hearth::messages hearth::node_support
  PRIVATE fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)
