# media: the port through which protocols reach a library.
hearth_layer(node_media FOLDER nodes/media
  SOURCES media_source.cpp
  HEADERS media_source.hpp
  PUBLIC hearth::machines)
