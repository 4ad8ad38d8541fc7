# hearth_layer(<name> FOLDER <folder> SOURCES ... HEADERS ... [INTERNAL ...] [PUBLIC ...] [PRIVATE ...])
#
# One static library per layer, with an include root of its own: a directory in
# the build tree that holds links to the headers the layer lists, and nothing
# else. A target therefore sees the headers of the layers it links and no others:
# a wrong #include is "file not found" at build time, not a remark in review.
# INTERNAL headers are seen by the layer's own sources only.
function(hearth_link_headers root folder)
  file(REMOVE_RECURSE "${root}")  # headers that were renamed or dropped
  file(MAKE_DIRECTORY "${root}")
  foreach(header IN LISTS ARGN)
    cmake_path(GET header PARENT_PATH subfolder)
    file(MAKE_DIRECTORY "${root}/${folder}/${subfolder}")
    file(CREATE_LINK "${CMAKE_SOURCE_DIR}/${folder}/${header}" "${root}/${folder}/${header}" SYMBOLIC)
  endforeach()
endfunction()

function(hearth_layer name)
  cmake_parse_arguments(ARG "" "FOLDER" "SOURCES;HEADERS;INTERNAL;PUBLIC;PRIVATE" ${ARGN})
  set(root "${CMAKE_BINARY_DIR}/include_roots/${name}")
  set(internal_root "${CMAKE_BINARY_DIR}/include_roots/${name}_internal")
  hearth_link_headers("${root}" "${ARG_FOLDER}" ${ARG_HEADERS})
  hearth_link_headers("${internal_root}" "${ARG_FOLDER}" ${ARG_INTERNAL})
  list(TRANSFORM ARG_HEADERS PREPEND "${root}/${ARG_FOLDER}/")
  list(TRANSFORM ARG_SOURCES PREPEND "${CMAKE_SOURCE_DIR}/${ARG_FOLDER}/")

  add_library(hearth_${name} STATIC ${ARG_SOURCES})
  add_library(hearth::${name} ALIAS hearth_${name})
  set_property(GLOBAL APPEND PROPERTY HEARTH_LAYERS ${name})
  set_target_properties(hearth_${name} PROPERTIES HEARTH_INTERNAL_ROOT "${internal_root}")
  target_sources(hearth_${name} PUBLIC
    FILE_SET HEADERS BASE_DIRS "${root}" FILES ${ARG_HEADERS})
  target_include_directories(hearth_${name} PRIVATE "${internal_root}")
  # __FILE__, asserts and debug info name repository paths, whatever the machine.
  target_compile_options(hearth_${name} PUBLIC
    "-ffile-prefix-map=${root}/=" "-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=")
  target_link_libraries(hearth_${name}
    PUBLIC hearth_warnings ${ARG_PUBLIC} PRIVATE ${ARG_PRIVATE})
endfunction()

# hearth_embed(<layer> <namespace> <file>...) defines the `embedded_file` that embedded_files.hpp
# declares in the calling folder. A relative path begins at the checkout's root.
function(hearth_embed layer namespace)
  list(TRANSFORM ARGN PREPEND "${CMAKE_SOURCE_DIR}/" REGEX "^[^/]")
  file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  set(script "${CMAKE_SOURCE_DIR}/.ci/cmake/embed_files.cmake")
  set(source "${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp")
  add_custom_command(OUTPUT "${source}"
    COMMAND "${CMAKE_COMMAND}" "-DOUT=${source}" "-DFILES=${ARGN}" "-DFOLDER=${folder}"
      "-DNAMESPACE=${namespace}" -P "${script}"
    DEPENDS ${ARGN} "${script}" VERBATIM)
  target_sources(hearth_${layer} PRIVATE "${source}")
  hearth_alone("${source}")
endfunction()
