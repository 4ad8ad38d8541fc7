hearth_test(nodes_subsonic IN nodes_home
  SOURCES
    nodes/home/media/track_collector_test.cpp nodes/home/subsonic/client_info_test.cpp
    nodes/home/subsonic/element_test.cpp nodes/home/subsonic/parameters_test.cpp
    nodes/home/subsonic/service_test.cpp nodes/home/subsonic/stream_choice_test.cpp
  LINKS hearth::node_subsonic nlohmann_json::nlohmann_json)
target_include_directories(nodes_home_tests PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_subsonic_internal")
