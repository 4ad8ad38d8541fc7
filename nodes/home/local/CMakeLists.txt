# home: the bytes of files and renditions, for super-peers and for the home's own server.
hearth_layer(node_home FOLDER nodes/home/local
  SOURCES
    served_stream.cpp stream_server.cpp disks.cpp local_source.cpp
    rendition_cache.cpp content_opener.cpp extractor.cpp file_content.cpp local_stream.cpp
    transcode_content.cpp music_content.cpp music_opener.cpp
    object_reader.cpp joined_text.cpp tile_preparer.cpp
    door_listener.cpp activity.cpp
  HEADERS
    object_reader.hpp tile_preparer.hpp
    content_opener.hpp local_source.hpp rendition_cache.hpp stream_content.hpp stream_server.hpp
    door_listener.hpp activity.hpp
  INTERNAL
    disks.hpp extractor.hpp file_content.hpp local_stream.hpp
    served_stream.hpp transcode_content.hpp music_content.hpp music_opener.hpp joined_text.hpp
  PUBLIC hearth::node_media hearth::node_scan hearth::node_transcode
  PRIVATE hearth::node_socket fmt::fmt)
