# Fuzz targets: every decoder that reads what a stranger sent. All are in one program, hearth-fuzz.
#
# hearth_fuzz(<name> [SEEDS <folder below tests>] [LIMIT_KIB <n>] [INPUTS <n>] LINKS <targets>...)
# adds the target and its test fuzz_<name>, of the label `fuzz`. fuzz_<name>.cpp defines
# fuzz_<name>::test_one_input, which aborts where a promise is broken. The seeds, by default
# corpus/<name>, are mutated into INPUTS inputs (1,000) with a fixed random seed; with clang and
# HEARTH_LIBFUZZER, libFuzzer does that instead. LIMIT_KIB is the largest input that the product
# gives the parser. With it, inputs also grow up to that size, and each must stay within the bounds
# of cost_guard.cpp.
option(HEARTH_LIBFUZZER "Let libFuzzer drive the fuzz targets, under ASan (clang only)" OFF)
set(HEARTH_FUZZ_SECONDS 1 CACHE STRING "How long libFuzzer runs each target")

if(HEARTH_LIBFUZZER)
  # Also the layers under test: the fuzzer follows what they do.
  target_compile_options(hearth_warnings INTERFACE -fsanitize=fuzzer-no-link,address)
  target_link_options(hearth_warnings INTERFACE -fsanitize=address)
endif()

add_executable(hearth-fuzz targets.cpp targets.hpp)
hearth_alone(targets.cpp)
add_custom_target(fuzz_tests DEPENDS hearth-fuzz)
target_include_directories(hearth-fuzz PRIVATE
  "${CMAKE_CURRENT_BINARY_DIR}" "${CMAKE_BINARY_DIR}/test_root"
  "${CMAKE_BINARY_DIR}/include_roots/node_dlna_internal"
  "${CMAKE_BINARY_DIR}/include_roots/node_prober_internal"
  "${CMAKE_BINARY_DIR}/include_roots/node_subsonic_internal")
target_compile_options(hearth-fuzz PRIVATE $<$<CONFIG:Release>:-O1>)
target_link_libraries(hearth-fuzz PRIVATE hearth_warnings)
if(HEARTH_LIBFUZZER)
  target_link_options(hearth-fuzz PRIVATE -fsanitize=fuzzer)
else()
  target_sources(hearth-fuzz PRIVATE cost_guard.cpp standalone_main.cpp)
  hearth_alone(cost_guard.cpp standalone_main.cpp)
  set_target_properties(hearth-fuzz PROPERTIES HEARTH_OWN_MALLOC ON)  # In cost_guard.cpp.
endif()
# The bound on time is stated for an optimised build.
string(TOUPPER "CMAKE_CXX_FLAGS_${CMAKE_BUILD_TYPE}" type_flags)
if("${CMAKE_CXX_FLAGS} ${${type_flags}}" MATCHES "-fsanitize=" OR HEARTH_LIBFUZZER)
  target_compile_definitions(hearth-fuzz PRIVATE HEARTH_FUZZ_SLOWDOWN=50 HEARTH_FUZZ_SANITIZED)
else()
  target_compile_definitions(hearth-fuzz PRIVATE "HEARTH_FUZZ_SLOWDOWN=$<IF:$<CONFIG:Debug>,10,1>")
endif()

function(hearth_fuzz name)
  cmake_parse_arguments(ARG "" "INPUTS;LIMIT_KIB;SEEDS" "LINKS" ${ARGN})
  if(NOT ARG_LIMIT_KIB)
    set(ARG_LIMIT_KIB 0)
  endif()
  if(NOT ARG_SEEDS)
    set(ARG_SEEDS fuzz/corpus/${name})
  endif()
  target_link_libraries(hearth-fuzz PRIVATE ${ARG_LINKS})
  set(sources ${sources} "${CMAKE_CURRENT_SOURCE_DIR}/fuzz_${name}.cpp" PARENT_SCOPE)
  set(table "${table}HEARTH_FUZZ_TARGET(${name}, \"${ARG_SEEDS}\", ${ARG_LIMIT_KIB})\n"
    PARENT_SCOPE)
  if(HEARTH_LIBFUZZER)
    set(found "${CMAKE_CURRENT_BINARY_DIR}/${name}_found")  # The first folder is written to.
    file(MAKE_DIRECTORY "${found}")
    add_test(NAME fuzz_${name} COMMAND hearth-fuzz ${name} -max_total_time=${HEARTH_FUZZ_SECONDS}
      -seed=1 "${found}" "${CMAKE_SOURCE_DIR}/tests/${ARG_SEEDS}")
  else()
    list(TRANSFORM ARG_INPUTS PREPEND "--inputs;")
    hearth_add_test(fuzz_${name} $<TARGET_FILE:hearth-fuzz> ${name} ${ARG_INPUTS})
  endif()
  set_tests_properties(fuzz_${name} PROPERTIES LABELS fuzz)
endfunction()

set(sources "")
set(table "")
hearth_fuzz(envelope LIMIT_KIB 1024 SEEDS golden/messages LINKS hearth::messages)
hearth_fuzz(frame LINKS hearth::messages)
hearth_fuzz(records LIMIT_KIB 1024 SEEDS golden/records LINKS hearth::messages)
hearth_fuzz(ticket LINKS hearth::messages)
hearth_fuzz(chain_event LINKS hearth::messages)
hearth_fuzz(node_list LINKS hearth::messages)
hearth_fuzz(noise_message LINKS hearth::messages)
hearth_fuzz(data_preface LINKS hearth::machines)
hearth_fuzz(input_text LIMIT_KIB 2048 LINKS hearth::input hearth::node_support)
hearth_fuzz(dlna LIMIT_KIB 32 LINKS hearth::node_dlna fmt::fmt)
hearth_fuzz(range INPUTS 15000 LINKS hearth::node_http)
hearth_fuzz(http_request LIMIT_KIB 64 LINKS hearth::node_http)
hearth_fuzz(stream_receiver LINKS hearth::machines)
hearth_fuzz(channel LINKS hearth::machines)
hearth_fuzz(probe_answer LIMIT_KIB 1024 LINKS hearth::node_scan)
hearth_fuzz(media_parsers LIMIT_KIB 1024 LINKS hearth::node_prober)
hearth_fuzz(disc_playlist LIMIT_KIB 128 LINKS hearth::node_scan)
hearth_fuzz(cue_sheet LIMIT_KIB 128 LINKS hearth::node_scan)
hearth_fuzz(music_tags LIMIT_KIB 256 LINKS hearth::node_prober hearth::node_media)
hearth_fuzz(segment_cutter LIMIT_KIB 1024 LINKS hearth::node_transcode)
hearth_fuzz(store INPUTS 5000 LINKS hearth::node_store)
hearth_fuzz(joining INPUTS 2500 LINKS hearth::node_cluster)
hearth_fuzz(cursor INPUTS 5000 LINKS hearth::machines)
hearth_fuzz(record_run INPUTS 100000 LINKS hearth::storage)
hearth_fuzz(snapshot_chunk INPUTS 25000 LINKS hearth::machines)
hearth_fuzz(replica_rows INPUTS 30000 LINKS hearth::machines)
hearth_fuzz(export LINKS hearth::machines)
hearth_fuzz(pairing_link LINKS hearth::messages)
hearth_fuzz(client_hello INPUTS 5000 LINKS hearth::edge_machines)
hearth_fuzz(proxy_header INPUTS 5000 LIMIT_KIB 4 LINKS hearth::edge_machines)
hearth_fuzz(subsonic LIMIT_KIB 512 LINKS hearth::node_subsonic)
hearth_fuzz(jellyfin LIMIT_KIB 512 LINKS hearth::node_jellyfin)
hearth_fuzz(public_site INPUTS 10000 LINKS hearth::node_https)
hearth_fuzz(personal_file LIMIT_KIB 512 LINKS hearth::node_api)
hearth_fuzz(itunes_library LIMIT_KIB 256 LINKS hearth::node_import)
hearth_fuzz(smart_rules LIMIT_KIB 128 LINKS hearth::machines)
hearth_fuzz(saved_index LIMIT_KIB 1 LINKS hearth::machines)
hearth_fuzz(apt_index INPUTS 25000 LINKS hearth::node_site)
hearth_fuzz(event_object INPUTS 5000 LINKS hearth::node_events)
find_package(ZLIB REQUIRED)
hearth_fuzz(backup LIMIT_KIB 512 LINKS hearth::node_backup ZLIB::ZLIB)
hearth_fuzz(json_body LIMIT_KIB 512
  LINKS hearth::node_api hearth::node_subsonic nlohmann_json::nlohmann_json)
hearth_fuzz(playlist LIMIT_KIB 8192 LINKS hearth::node_prober)
hearth_fuzz(subtitles LIMIT_KIB 16384 LINKS hearth::node_prober)
hearth_fuzz(ignore_rules LIMIT_KIB 64 LINKS hearth::node_scan)

hearth_add_units(hearth-fuzz ${sources})
file(CONFIGURE OUTPUT targets.inc CONTENT "${table}")
