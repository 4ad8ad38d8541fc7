# subsonic: the OpenSubsonic API over any MediaSource.
hearth_layer(node_subsonic FOLDER nodes/home/subsonic
  SOURCES
    call.cpp element.cpp list_reader.cpp parameters.cpp selection.cpp stream_choice.cpp
    browsing_methods.cpp entities.cpp list_methods.cpp personal_methods.cpp playlist_methods.cpp
    system_methods.cpp tag_fields.cpp music_folders.cpp discovery_methods.cpp lyrics_methods.cpp
    share_methods.cpp client_info.cpp rendition_token.cpp transcoding_methods.cpp video_methods.cpp
    media_methods.cpp service.cpp unsupported_methods.cpp
  HEADERS credentials.hpp service.hpp
  INTERNAL
    call.hpp element.hpp entities.hpp failure.hpp list_reader.hpp methods.hpp parameters.hpp
    selection.hpp stream_choice.hpp
    client_info.hpp music_folders.hpp rendition_token.hpp tag_fields.hpp
  PUBLIC hearth::node_http hearth::node_media
  PRIVATE hearth::node_support fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)
