# home: sending the bytes of media files to super-peers.
hearth_layer(node_home FOLDER nodes/home
  SOURCES served_stream.cpp stream_content.cpp stream_server.cpp
  HEADERS stream_server.hpp
  INTERNAL served_stream.hpp stream_content.hpp
  PUBLIC hearth::node_scan
  PRIVATE hearth::node_http hearth::node_socket fmt::fmt)
