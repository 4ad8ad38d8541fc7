# Unity builds. A source costs less to compile than the headers and templates that it shares with
# its neighbours, so they are compiled together as one unit. The clang preset turns this off, and
# thereby checks that each source stands alone and keeps to its layer's borders.
option(HEARTH_UNITY "Compile groups of sources as one" ON)
option(HEARTH_QUICK "Optimise only where drills and tests spend their time" OFF)
set(HEARTH_EDITED "" CACHE STRING "Sources that are compiled outside their unit; ./dev sets it")
set(hearth_unit_sources_max 44)
set(hearth_cold_unit_sources_max 64)  # Each source costs less there, and the headers no less.

if(HEARTH_UNITY)
  # A source's own types are not of the unit's main file then, which is harmless.
  add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wno-subobject-linkage>)
  # g++ saves a twelfth of its time if it collects garbage only from 2 GiB on.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1048576>)
  # Some libraries ask for this, and a precompiled header must agree with all its users.
  add_compile_options(-pthread)
  # Neighbours' local names are not hidden by mistake.
  target_compile_options(hearth_warnings INTERFACE
    -Wno-shadow $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>)
endif()

# What most units include. A precompiled header must agree with its users on fmt's definitions.
set(hearth_common_headers <algorithm> <any> <array> <atomic> <charconv> <chrono>
  <condition_variable> <deque> <filesystem> <fstream> <functional> <list> <map> <memory> <mutex>
  <numeric> <optional> <set> <span> <sstream> <string> <thread> <unordered_map> <unordered_set>
  <variant> <vector> <fmt/format.h> <fmt/ranges.h> <nlohmann/json.hpp>)
add_compile_definitions($<TARGET_PROPERTY:fmt::fmt,INTERFACE_COMPILE_DEFINITIONS>)

# hearth_reuse_header(<target> <target with a precompiled header>). In the presets without such
# headers, CMake would warn many times for each target.
function(hearth_reuse_header target header)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM ${header})
  endif()
endfunction()

# hearth_alone(<source>...): those that cannot share a unit with their neighbours.
function(hearth_alone)
  set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# hearth_unit(<name> <path>...) makes one unit of the sources that begin with these paths, before
# their library is cut by folders. It keeps the users of a header together, away from the others.
function(hearth_unit name)
  list(JOIN ARGN "|" paths)
  set_property(GLOBAL APPEND PROPERTY HEARTH_UNITS ${name})
  set_property(GLOBAL PROPERTY HEARTH_UNIT_${name} "^(${paths})")
endfunction()

# hearth_add_units(<target> <absolute source>...) compiles the sources in units. A unit takes whole
# folders while they fit, and a larger folder is cut evenly, so a new file moves few others.
function(hearth_add_units target)
  target_sources(${target} PRIVATE ${ARGN})
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${HEARTH_UNITY} UNITY_BUILD_MODE GROUP)
  list(TRANSFORM HEARTH_EDITED PREPEND "${CMAKE_SOURCE_DIR}/")
  get_property(names GLOBAL PROPERTY HEARTH_UNITS)
  foreach(name IN LISTS names)
    get_property(paths GLOBAL PROPERTY HEARTH_UNIT_${name})
    set(part "")
    foreach(source IN LISTS ARGN)
      string(REPLACE "${CMAKE_SOURCE_DIR}/" "" relative "${source}")
      if(relative MATCHES "${paths}")
        list(APPEND part "${source}")
      endif()
    endforeach()
    list(REMOVE_ITEM ARGN "" ${part})
    list(REMOVE_ITEM part "" ${HEARTH_EDITED})
    set_source_files_properties(${part} PROPERTIES UNITY_GROUP ${name})
  endforeach()
  list(TRANSFORM ARGN REPLACE "/[^/]+$" "" OUTPUT_VARIABLE folders)
  list(REMOVE_DUPLICATES folders)
  list(SORT folders)
  set(unit 0)
  set(filled 0)
  foreach(folder IN LISTS folders)
    set(sources "")
    foreach(source IN LISTS ARGN)
      cmake_path(GET source PARENT_PATH parent)
      if(parent STREQUAL folder)
        list(APPEND sources "${source}")
      endif()
    endforeach()
    list(SORT sources)
    list(LENGTH sources count)
    math(EXPR parts "(${count} - 1) / ${hearth_unit_sources_max} + 1")
    math(EXPR size "(${count} - 1) / ${parts} + 1")
    foreach(first RANGE 0 ${count} ${size})
      if(first EQUAL count)
        break()
      endif()
      list(SUBLIST sources ${first} ${size} part)
      math(EXPR filled "${filled} + ${size}")
      if(filled GREATER hearth_unit_sources_max)
        math(EXPR unit "${unit} + 1")
        set(filled ${size})
      endif()
      list(REMOVE_ITEM part "" ${HEARTH_EDITED})
      set_source_files_properties(${part} PROPERTIES UNITY_GROUP ${unit})
    endforeach()
  endforeach()
endfunction()

# hearth_unity(<name> [HOT|WARM|COLD] [CAF] LAYERS <layer>... [UNITS <name of hearth_unit>...])
# moves the layers' sources into one library of units, or only the sources of the named units.
# Whoever links one of the layers then links what all of them need. CAF precompiles its headers.
#
#   code      where its time is spent                     release   with HEARTH_QUICK
#   HOT       in drills and in the tests of machines      -O2       -O2
#   WARM      likewise, but under 1 % for each unit       -O2       -Og
#   others    in a home or a server under load            -O2       -O0
#   COLD      once for a command or a start               -Og       -O0
function(hearth_unity name)
  cmake_parse_arguments(ARG "HOT;WARM;COLD;CAF" "" "LAYERS;UNITS" ${ARGN})
  set(taken "")
  foreach(unit IN LISTS ARG_UNITS)
    get_property(paths GLOBAL PROPERTY HEARTH_UNIT_${unit})
    list(APPEND taken "${paths}")
  endforeach()
  list(JOIN taken "|" taken)
  set(target hearth_units_${name})
  add_library(${target} STATIC)
  set(moved "")
  foreach(layer IN LISTS ARG_LAYERS)
    set(layer hearth_${layer})
    get_target_property(sources ${layer} SOURCES)
    foreach(source IN LISTS sources)
      get_source_file_property(alone "${source}" TARGET_DIRECTORY ${layer}
        SKIP_UNITY_BUILD_INCLUSION)
      string(REPLACE "${CMAKE_SOURCE_DIR}/" "" relative "${source}")
      if(NOT alone AND (NOT ARG_UNITS OR relative MATCHES "${taken}"))
        list(APPEND moved "${source}")
      endif()
    endforeach()
    list(REMOVE_ITEM sources ${moved})
    set_target_properties(${layer} PROPERTIES SOURCES "${sources}" LINKER_LANGUAGE CXX)
    get_target_property(libraries ${layer} LINK_LIBRARIES)
    list(FILTER libraries EXCLUDE REGEX "^hearth_units_")
    target_link_libraries(${target} PRIVATE ${layer} ${libraries})
    target_include_directories(${target} PRIVATE
      "$<TARGET_PROPERTY:${layer},HEARTH_INTERNAL_ROOT>")
    target_link_libraries(${layer} PRIVATE ${target})
  endforeach()
  if(ARG_COLD)
    set(hearth_unit_sources_max ${hearth_cold_unit_sources_max})
  endif()
  hearth_add_units(${target} ${moved})

  # A precompiled header serves only the options with which it was made.
  set(header hearth_header)
  set(headers ${hearth_common_headers})
  set(options "")
  if(HEARTH_QUICK AND NOT ARG_HOT AND NOT ARG_WARM)
    string(APPEND header _plain)
    set(options -O0)
  elseif(ARG_COLD OR (HEARTH_QUICK AND ARG_WARM))
    string(APPEND header _cold)
    set(options $<$<CONFIG:Release>:-Og>)
  endif()
  if(ARG_CAF)  # Not its io module, which the simulator must not need.
    string(APPEND header _caf)
    list(APPEND headers <caf/actor.hpp> <caf/actor_cast.hpp> <caf/actor_system.hpp>
      <caf/actor_system_config.hpp> <caf/event_based_actor.hpp> <caf/send.hpp>
      <caf/stateful_actor.hpp>)
  endif()
  if(NOT TARGET ${header})
    file(CONFIGURE OUTPUT "${header}.cpp" CONTENT "")
    add_library(${header} OBJECT EXCLUDE_FROM_ALL "${CMAKE_CURRENT_BINARY_DIR}/${header}.cpp")
    target_link_libraries(${header} PRIVATE hearth_warnings)
    target_compile_options(${header} PRIVATE ${options})
    target_precompile_headers(${header} PRIVATE ${headers})
  endif()
  target_compile_options(${target} PRIVATE ${options})
  hearth_reuse_header(${target} ${header})
endfunction()

# hearth_link_first(<target> <name of hearth_unity>...). The linker keeps the first copy of each
# template that it meets, and this makes it the optimised one of these libraries.
function(hearth_link_first target)
  if(HEARTH_UNITY)
    list(TRANSFORM ARGN REPLACE ".+" "$<TARGET_FILE:hearth_units_\\0>")
    target_link_options(${target} PRIVATE LINKER:--whole-archive ${ARGN} LINKER:--no-whole-archive)
  endif()
endfunction()
