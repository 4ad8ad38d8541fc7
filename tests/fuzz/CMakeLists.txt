# Fuzz targets: every decoder that reads what a stranger sent.
#
# hearth_fuzz(<name> SOURCES fuzz_<name>.cpp [SEEDS <folders below tests>...] [LIMIT_KIB <n>]
#             LINKS <targets>...)
# makes the program <name>_fuzz and the test fuzz_<name> of the label `fuzz`. The source defines
# LLVMFuzzerTestOneInput and aborts where a promise is broken. The seeds are mutated for a bounded
# time with a fixed random seed; with clang and HEARTH_LIBFUZZER, libFuzzer does that instead.
# LIMIT_KIB is the largest input that the product gives the parser. With it, inputs also grow up to
# that size, and each must stay within the bounds of cost_guard.cpp.
option(HEARTH_LIBFUZZER "Let libFuzzer drive the fuzz targets, under ASan (clang only)" OFF)
set(HEARTH_FUZZ_SECONDS 1 CACHE STRING "How long libFuzzer runs each target")

if(HEARTH_LIBFUZZER)
  # Also the layers under test: the fuzzer follows what they do.
  target_compile_options(hearth_warnings INTERFACE -fsanitize=fuzzer-no-link,address)
  target_link_options(hearth_warnings INTERFACE -fsanitize=address)
endif()

add_custom_target(fuzz)
add_library(fuzz_driver OBJECT cost_guard.cpp standalone_main.cpp)
# The bound on time is stated for an optimised build.
string(TOUPPER "CMAKE_CXX_FLAGS_${CMAKE_BUILD_TYPE}" type_flags)
if("${CMAKE_CXX_FLAGS} ${${type_flags}}" MATCHES "-fsanitize=" OR HEARTH_LIBFUZZER)
  target_compile_definitions(fuzz_driver PRIVATE HEARTH_FUZZ_SLOWDOWN=50 HEARTH_FUZZ_SANITIZED)
else()
  target_compile_definitions(fuzz_driver PRIVATE "HEARTH_FUZZ_SLOWDOWN=$<IF:$<CONFIG:Debug>,10,1>")
endif()
target_include_directories(fuzz_driver PRIVATE "${CMAKE_BINARY_DIR}/test_root")
target_link_libraries(fuzz_driver PRIVATE hearth_warnings)

function(hearth_fuzz name)
  cmake_parse_arguments(ARG "" "LIMIT_KIB" "SOURCES;SEEDS;LINKS" ${ARGN})
  if(NOT ARG_LIMIT_KIB)
    set(ARG_LIMIT_KIB 0)
  endif()
  list(TRANSFORM ARG_SEEDS PREPEND "${CMAKE_SOURCE_DIR}/tests/")
  set(program ${name}_fuzz)
  add_executable(${program} ${ARG_SOURCES})
  target_include_directories(${program} PRIVATE "${CMAKE_BINARY_DIR}/test_root")
  target_link_libraries(${program} PRIVATE ${ARG_LINKS} hearth_warnings)
  if(HEARTH_LIBFUZZER)
    target_link_options(${program} PRIVATE -fsanitize=fuzzer)
    set(found "${CMAKE_CURRENT_BINARY_DIR}/${name}_found")  # The first folder is written to.
    file(MAKE_DIRECTORY "${found}")
    add_test(NAME fuzz_${name}
      COMMAND ${program} -max_total_time=${HEARTH_FUZZ_SECONDS} -seed=1 "${found}" ${ARG_SEEDS})
  else()
    set(seeds "${CMAKE_CURRENT_BINARY_DIR}/${name}_seeds.cpp")
    file(GENERATE OUTPUT "${seeds}"
      CONTENT "extern const char* const seed_folders = \"$<JOIN:${ARG_SEEDS},:>\";
extern const unsigned input_limit_kib = ${ARG_LIMIT_KIB};\n")
    target_sources(${program} PRIVATE "${seeds}" $<TARGET_OBJECTS:fuzz_driver>)
    set_target_properties(${program} PROPERTIES HEARTH_OWN_MALLOC ON)  # In cost_guard.cpp.
    hearth_add_test(fuzz_${name} $<TARGET_FILE:${program}>)
  endif()
  set_tests_properties(fuzz_${name} PROPERTIES LABELS fuzz)
  add_dependencies(fuzz ${program})
endfunction()

hearth_fuzz(envelope LIMIT_KIB 1024
  SOURCES fuzz_envelope.cpp SEEDS golden/messages LINKS hearth::messages)
hearth_fuzz(frame SOURCES fuzz_frame.cpp SEEDS fuzz/corpus/frame LINKS hearth::messages)
hearth_fuzz(records LIMIT_KIB 1024
  SOURCES fuzz_records.cpp SEEDS golden/records LINKS hearth::messages)
hearth_fuzz(ticket SOURCES fuzz_ticket.cpp SEEDS fuzz/corpus/ticket LINKS hearth::messages)
hearth_fuzz(chain_event
  SOURCES fuzz_chain_event.cpp SEEDS fuzz/corpus/chain_event LINKS hearth::messages)
hearth_fuzz(node_list SOURCES fuzz_node_list.cpp SEEDS fuzz/corpus/node_list LINKS hearth::messages)
hearth_fuzz(noise_message
  SOURCES fuzz_noise_message.cpp SEEDS fuzz/corpus/noise_message LINKS hearth::messages)
hearth_fuzz(data_preface
  SOURCES fuzz_data_preface.cpp SEEDS fuzz/corpus/data_preface LINKS hearth::machines)
hearth_fuzz(input_text LIMIT_KIB 2048
  SOURCES fuzz_input_text.cpp SEEDS fuzz/corpus/input_text LINKS hearth::input hearth::node_support)
hearth_fuzz(dlna LIMIT_KIB 32
  SOURCES fuzz_dlna.cpp SEEDS fuzz/corpus/dlna LINKS hearth::node_dlna fmt::fmt)
target_include_directories(dlna_fuzz PRIVATE "${CMAKE_BINARY_DIR}/include_roots/node_dlna_internal")
hearth_fuzz(range SOURCES fuzz_range.cpp SEEDS fuzz/corpus/range LINKS hearth::node_http)
hearth_fuzz(http_request LIMIT_KIB 64
  SOURCES fuzz_http_request.cpp SEEDS fuzz/corpus/http_request LINKS hearth::node_http)
hearth_fuzz(stream_receiver
  SOURCES fuzz_stream_receiver.cpp SEEDS fuzz/corpus/stream_receiver LINKS hearth::machines)
hearth_fuzz(channel SOURCES fuzz_channel.cpp SEEDS fuzz/corpus/channel LINKS hearth::machines)
hearth_fuzz(probe_answer LIMIT_KIB 1024
  SOURCES fuzz_probe_answer.cpp SEEDS fuzz/corpus/probe_answer LINKS hearth::node_scan)
hearth_fuzz(media_parsers LIMIT_KIB 1024
  SOURCES fuzz_media_parsers.cpp SEEDS fuzz/corpus/media_parsers LINKS hearth::node_prober)
hearth_fuzz(disc_playlist LIMIT_KIB 128
  SOURCES fuzz_disc_playlist.cpp SEEDS fuzz/corpus/disc_playlist LINKS hearth::node_scan)
hearth_fuzz(cue_sheet LIMIT_KIB 128
  SOURCES fuzz_cue_sheet.cpp SEEDS fuzz/corpus/cue_sheet LINKS hearth::node_scan)
hearth_fuzz(music_tags LIMIT_KIB 256
  SOURCES fuzz_music_tags.cpp SEEDS fuzz/corpus/music_tags
  LINKS hearth::node_prober hearth::node_media)
hearth_fuzz(segment_cutter LIMIT_KIB 1024
  SOURCES fuzz_segment_cutter.cpp SEEDS fuzz/corpus/segment_cutter LINKS hearth::node_transcode)
hearth_fuzz(store SOURCES fuzz_store.cpp SEEDS fuzz/corpus/store LINKS hearth::node_store)
hearth_fuzz(joining SOURCES fuzz_joining.cpp SEEDS fuzz/corpus/joining LINKS hearth::node_cluster)
hearth_fuzz(cursor SOURCES fuzz_cursor.cpp SEEDS fuzz/corpus/cursor LINKS hearth::machines)
hearth_fuzz(record_run
  SOURCES fuzz_record_run.cpp SEEDS fuzz/corpus/record_run LINKS hearth::storage)
hearth_fuzz(snapshot_chunk
  SOURCES fuzz_snapshot_chunk.cpp SEEDS fuzz/corpus/snapshot_chunk LINKS hearth::machines)
hearth_fuzz(replica_rows
  SOURCES fuzz_replica_rows.cpp SEEDS fuzz/corpus/replica_rows LINKS hearth::machines)
hearth_fuzz(export SOURCES fuzz_export.cpp SEEDS fuzz/corpus/export LINKS hearth::machines)
hearth_fuzz(pairing_link
  SOURCES fuzz_pairing_link.cpp SEEDS fuzz/corpus/pairing_link LINKS hearth::messages)
hearth_fuzz(client_hello
  SOURCES fuzz_client_hello.cpp SEEDS fuzz/corpus/client_hello LINKS hearth::edge_machines)
hearth_fuzz(proxy_header LIMIT_KIB 4
  SOURCES fuzz_proxy_header.cpp SEEDS fuzz/corpus/proxy_header LINKS hearth::edge_machines)
hearth_fuzz(subsonic LIMIT_KIB 512
  SOURCES fuzz_subsonic.cpp SEEDS fuzz/corpus/subsonic LINKS hearth::node_subsonic)
target_include_directories(subsonic_fuzz PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_subsonic_internal")
hearth_fuzz(jellyfin LIMIT_KIB 512
  SOURCES fuzz_jellyfin.cpp SEEDS fuzz/corpus/jellyfin LINKS hearth::node_jellyfin)
hearth_fuzz(public_site
  SOURCES fuzz_public_site.cpp SEEDS fuzz/corpus/public_site LINKS hearth::node_https)
hearth_fuzz(personal_file LIMIT_KIB 512
  SOURCES fuzz_personal_file.cpp SEEDS fuzz/corpus/personal_file LINKS hearth::node_api)
hearth_fuzz(itunes_library LIMIT_KIB 256
  SOURCES fuzz_itunes_library.cpp SEEDS fuzz/corpus/itunes_library LINKS hearth::node_import)
hearth_fuzz(smart_rules LIMIT_KIB 128
  SOURCES fuzz_smart_rules.cpp SEEDS fuzz/corpus/smart_rules LINKS hearth::machines)
hearth_fuzz(saved_index LIMIT_KIB 1
  SOURCES fuzz_saved_index.cpp SEEDS fuzz/corpus/saved_index LINKS hearth::machines)
hearth_fuzz(apt_index
  SOURCES fuzz_apt_index.cpp SEEDS fuzz/corpus/apt_index LINKS hearth::node_site)
hearth_fuzz(event_object
  SOURCES fuzz_event_object.cpp SEEDS fuzz/corpus/event_object LINKS hearth::node_events)
find_package(ZLIB REQUIRED)
hearth_fuzz(backup LIMIT_KIB 512
  SOURCES fuzz_backup.cpp SEEDS fuzz/corpus/backup LINKS hearth::node_backup ZLIB::ZLIB)
hearth_fuzz(json_body LIMIT_KIB 512
  SOURCES fuzz_json_body.cpp SEEDS fuzz/corpus/json_body
  LINKS hearth::node_api hearth::node_subsonic nlohmann_json::nlohmann_json)
target_include_directories(json_body_fuzz PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_subsonic_internal")
hearth_fuzz(playlist LIMIT_KIB 8192
  SOURCES fuzz_playlist.cpp SEEDS fuzz/corpus/playlist LINKS hearth::node_prober)
hearth_fuzz(subtitles LIMIT_KIB 16384
  SOURCES fuzz_subtitles.cpp SEEDS fuzz/corpus/subtitles LINKS hearth::node_prober)
target_include_directories(subtitles_fuzz PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/node_prober_internal")
hearth_fuzz(ignore_rules LIMIT_KIB 64
  SOURCES fuzz_ignore_rules.cpp SEEDS fuzz/corpus/ignore_rules LINKS hearth::node_scan)
