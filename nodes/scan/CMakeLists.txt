# scan: finding media files and reading their tags.
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)
find_package(Threads REQUIRED)
pkg_check_modules(TAGLIB REQUIRED IMPORTED_TARGET taglib)
pkg_check_modules(AVFORMAT REQUIRED IMPORTED_TARGET libavformat libavcodec libavutil)
pkg_check_modules(EXIF REQUIRED IMPORTED_TARGET libexif)

hearth_layer(node_scan FOLDER nodes/scan
  SOURCES
    folder_walk.cpp media_file.cpp media_type.cpp probe_answer.cpp probe_lane.cpp probe_worker.cpp
    scan_report.cpp scan_run.cpp scanner.cpp
  HEADERS
    folder_walk.hpp media_file.hpp media_type.hpp probe_answer.hpp probe_socket.hpp probe_worker.hpp
    scanner.hpp
  INTERNAL probe_lane.hpp scan_report.hpp scan_run.hpp
  PUBLIC hearth::machines hearth::node_support
  PRIVATE fmt::fmt PkgConfig::XXHASH Threads::Threads)

# What parses untrusted media, and the program around it: apart, so that a file that breaks a
# parser breaks nothing else, and so that `hearth` links neither these parsers nor their licences.
hearth_layer(node_prober FOLDER nodes/scan
  SOURCES picture_prober.cpp probe_child.cpp prober.cpp stream_prober.cpp tag_prober.cpp
  HEADERS probe_child.hpp prober.hpp
  PUBLIC hearth::node_scan
  PRIVATE PkgConfig::TAGLIB PkgConfig::AVFORMAT PkgConfig::EXIF)
add_executable(hearth-prober prober_main.cpp)
target_link_libraries(hearth-prober PRIVATE hearth::node_prober)
set_target_properties(hearth-prober PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
