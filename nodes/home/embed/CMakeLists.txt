# embed: libhearth-home, a home behind the C interface of hearth/home.h.
hearth_layer(node_embed FOLDER nodes/home/embed
  SOURCES
    embedded_home.cpp event_queue.cpp home_join.cpp home_thread.cpp host_boundary.cpp
    host_options.cpp process_exit.cpp
  HEADERS
    embedded_home.hpp event_queue.hpp home_join.hpp home_thread.hpp host_boundary.hpp
    host_options.hpp process_exit.hpp
  PUBLIC hearth::home_roles
  PRIVATE fmt::fmt hearth::storage_rocks PkgConfig::HTTPS_LIBRARIES)
target_include_directories(hearth_node_embed PUBLIC .)

set(exports "${CMAKE_CURRENT_SOURCE_DIR}/exports.map")
add_library(hearth-home SHARED c_api.cpp hearth/home.h)
target_include_directories(hearth-home INTERFACE .)
target_link_libraries(hearth-home PRIVATE hearth::node_embed)
# nodelete: a thread that is stuck in a name lookup or on a hung disk may outlive dlclose.
target_link_options(hearth-home PRIVATE
  "LINKER:--version-script=${exports},--as-needed,-z,nodelete,-z,start-stop-visibility=hidden"
  LINKER:--wrap=__cxa_atexit  # See process_exit.cpp.
  $<$<CONFIG:Release>:LINKER:--no-undefined>)  # Sanitizers leave their symbols to the program.
# The version is HEARTH_API_VERSION. The library stands beside the programs that it starts.
set_target_properties(hearth-home PROPERTIES
  VERSION 1.0 SOVERSION 1 LINK_DEPENDS "${exports}" LIBRARY_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
add_dependencies(hearth-home hearth-prober hearth-sandbox)

add_library(embed_example OBJECT examples/embed.c)
target_link_libraries(embed_example PRIVATE hearth-home hearth_warnings)
