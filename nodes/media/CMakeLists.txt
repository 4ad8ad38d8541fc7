# media: the port through which protocols reach a library.
hearth_layer(node_media FOLDER nodes/media
  SOURCES media_source.cpp encoding.cpp hls_playlist.cpp playback_plan.cpp
  HEADERS media_source.hpp encoding.hpp hls_playlist.hpp playback_plan.hpp
  PUBLIC hearth::machines
  PRIVATE fmt::fmt)
