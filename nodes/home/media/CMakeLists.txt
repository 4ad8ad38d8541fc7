# media: the port through which protocols reach a library.
hearth_layer(node_media FOLDER nodes/home/media
  SOURCES media_source.cpp media_response.cpp encoding.cpp hls_playlist.cpp playback_plan.cpp
    grant_source.cpp
  HEADERS media_source.hpp serve_media.hpp encoding.hpp hls_playlist.hpp playback_plan.hpp
    reply_deadline.hpp grant_source.hpp
  INTERNAL media_response.hpp
  PUBLIC hearth::machines hearth::node_http
  PRIVATE fmt::fmt)
