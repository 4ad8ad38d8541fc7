# media: the port through which protocols reach a library.
hearth_find_package(ZLIB)
hearth_layer(node_media FOLDER nodes/home/media
  SOURCES media_source.cpp media_response.cpp encoding.cpp hls_playlist.cpp playback_plan.cpp
    device_limits.cpp film_encoding.cpp film_plan.cpp hls_variants.cpp key_frames.cpp
    subtitle_timing.cpp track_choice.cpp whole_fetch.cpp
    library.cpp film_versions.cpp slow_films.cpp
    grant_source.cpp lyrics.cpp play_rule.cpp progress_rule.cpp track_collector.cpp
    chapter_rule.cpp play_progress.cpp
    archive_files.cpp serve_archive.cpp zip_format.cpp
  HEADERS media_source.hpp serve_media.hpp encoding.hpp hls_playlist.hpp playback_plan.hpp
    film_encoding.hpp hls_variants.hpp key_frames.hpp subtitle_timing.hpp track_choice.hpp
    film_plan.hpp whole_fetch.hpp
    library.hpp grant_source.hpp lyrics.hpp
    play_rule.hpp progress_rule.hpp film_versions.hpp slow_films.hpp
    chapter_rule.hpp play_progress.hpp track_collector.hpp
    archive_files.hpp byte_writer.hpp download.hpp serve_archive.hpp zip_format.hpp
  INTERNAL media_response.hpp device_limits.hpp
  PUBLIC hearth::machines hearth::node_http
  PRIVATE fmt::fmt ZLIB::ZLIB)
