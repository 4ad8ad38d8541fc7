# stress: `hearth stress`. Its plan and its measurements are apart, because they need no actors.
hearth_layer(node_stress_report FOLDER nodes/drills/stress
  SOURCES latency.cpp plan.cpp player.cpp report.cpp resource_series.cpp server_watch.cpp
  HEADERS latency.hpp plan.hpp player.hpp report.hpp resource_series.hpp server_watch.hpp
  PUBLIC hearth::node_media hearth::node_http hearth::node_support
  PRIVATE hearth::node_client hearth::node_socket fmt::fmt Threads::Threads)

hearth_layer(node_stress FOLDER nodes/drills/stress
  SOURCES
    account_setup.cpp households.cpp light_client.cpp light_home.cpp load.cpp track_set.cpp
    node_host.cpp stress_run.cpp
  HEADERS stress_run.hpp
  INTERNAL
    account_setup.hpp households.hpp light_client.hpp light_home.hpp load.hpp load_context.hpp
    crowd_multiplexer.hpp node_host.hpp track_set.hpp
  PUBLIC hearth::node_stress_report hearth::node_link
  PRIVATE hearth::node_gateway hearth::node_home hearth::node_process fmt::fmt)
