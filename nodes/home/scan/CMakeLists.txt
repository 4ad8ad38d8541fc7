# scan: finding media files and reading their tags.
hearth_find_modules(XXHASH libxxhash)
find_package(Threads REQUIRED)
hearth_find_modules(TAGLIB taglib)
hearth_find_modules(AVFORMAT
  libavformat libavcodec libavutil libswscale)
hearth_find_modules(VIPS vips gmodule-no-export-2.0)
hearth_find_modules(LIBXML2 libxml-2.0)
hearth_find_modules(LIBRAW libraw)
hearth_find_modules(UCHARDET uchardet)
hearth_find_modules(BROTLI libbrotlidec)

hearth_layer(node_scan FOLDER nodes/home/scan
  SOURCES
    disk_status.cpp folder_walk.cpp media_file.cpp media_type.cpp probe_answer.cpp probe_lane.cpp
    probe_worker.cpp
    disc_playlist.cpp drive_monitor.cpp folder_overlap.cpp
    scan_report.cpp scan_run.cpp scanner.cpp drive_watcher.cpp folder_scanner.cpp folder_watcher.cpp
    scan_ledger.cpp sidecars.cpp skip_rules.cpp song_files.cpp cue_files.cpp cue_text.cpp
    descriptions.cpp film_lookup.cpp folder_listing.cpp used_sidecars.cpp
    move_origins.cpp exclusions.cpp found_file.cpp hidden_media.cpp apple_photos.cpp
  HEADERS
    descriptions.hpp film_lookup.hpp disc_playlist.hpp drive_monitor.hpp
    cue_files.hpp cue_text.hpp folder_overlap.hpp
    decode/key_frame_slack.hpp decode/tone_curve.hpp
    decode/ascii.hpp media_file.hpp media_type.hpp probe_answer.hpp probe_socket.hpp
    probe_worker.hpp scanner.hpp sidecars.hpp skip_rules.hpp song_files.hpp
  INTERNAL
    move_origins.hpp exclusions.hpp hidden_media.hpp apple_photos.hpp
    drive_watcher.hpp folder_scanner.hpp disk_status.hpp folder_walk.hpp folder_watcher.hpp
    probe_lane.hpp
    scan_ledger.hpp scan_report.hpp scan_run.hpp folder_listing.hpp used_sidecars.hpp
  PUBLIC hearth::machines hearth::node_sandbox hearth::node_support
  PRIVATE fmt::fmt hearth::node_import PkgConfig::XXHASH Threads::Threads)

# What parses untrusted media, and the program around it: apart, so that a file that breaks a
# parser breaks nothing else, and so that `hearth` links neither these parsers nor their licences.
hearth_layer(node_prober FOLDER nodes/home/scan
  SOURCES
    decode/audio_frames.cpp decode/byte_source.cpp decode/capture_time.cpp decode/media_tags.cpp
    decode/photo_metadata.cpp decode/playlist_text.cpp decode/subtitle_cues.cpp
    decode/av_input.cpp decode/av_picture.cpp decode/camera_raw.cpp decode/pixels.cpp
    decode/film_tracks.cpp decode/key_frame_index.cpp decode/tone_map.cpp
    decode/film_survey.cpp decode/timestamp_jumps.cpp
    decode/sound_hash.cpp decode/subtitle_converter.cpp decode/embedded_cue.cpp
    decode/description_text.cpp decode/motion_photo.cpp decode/picture_hash.cpp
    decode/film_rates.cpp decode/subtitle_layout.cpp decode/prose_text.cpp
    decode/boxes.cpp decode/heif_file.cpp decode/heif_picture.cpp decode/jxl_file.cpp
    decode/camera_clocks.cpp decode/recording_time.cpp decode/closed_captions.cpp
    decode/vobsub_index.cpp decode/short_id3.cpp decode/tag_forms.cpp native_tags.cpp
    picture_prober.cpp probe_child.cpp prober.cpp stream_prober.cpp tag_prober.cpp
  HEADERS
    decode/audio_frames.hpp decode/byte_source.hpp decode/capture_time.hpp decode/media_tags.hpp
    decode/photo_metadata.hpp decode/pixels.hpp decode/playlist_text.hpp decode/subtitle_cues.hpp
    decode/short_id3.hpp decode/tag_forms.hpp decode/motion_photo.hpp decode/picture_hash.hpp
    decode/boxes.hpp decode/heif_file.hpp decode/jxl_file.hpp decode/camera_clocks.hpp
    decode/closed_captions.hpp decode/description_text.hpp probe_child.hpp prober.hpp
  INTERNAL
    decode/film_survey.hpp decode/timestamp_jumps.hpp
    decode/av_input.hpp decode/av_picture.hpp decode/camera_raw.hpp
    decode/film_tracks.hpp decode/key_frame_index.hpp decode/tone_map.hpp
    decode/sound_hash.hpp decode/subtitle_converter.hpp decode/embedded_cue.hpp
    decode/film_rates.hpp decode/subtitle_layout.hpp decode/prose_text.hpp
    decode/heif_picture.hpp decode/recording_time.hpp decode/vobsub_index.hpp
    native_tags.hpp source_stream.hpp
  PUBLIC hearth::node_scan
  PRIVATE
    fmt::fmt PkgConfig::TAGLIB PkgConfig::AVFORMAT PkgConfig::VIPS PkgConfig::XXHASH
    PkgConfig::LIBXML2 PkgConfig::UCHARDET PkgConfig::BROTLI hearth::input_bounds
    nlohmann_json::nlohmann_json
    ${LIBRAW_LINK_LIBRARIES})  # Its imported target would add -fopenmp.
add_executable(hearth-prober prober_main.cpp)
target_link_libraries(hearth-prober PRIVATE hearth::node_database_reader hearth::node_prober)
set_target_properties(hearth-prober PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
