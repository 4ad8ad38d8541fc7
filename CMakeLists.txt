cmake_minimum_required(VERSION 4.4)

# The version stands in the chart, because Helm can read it from nowhere else.
set_property(DIRECTORY PROPERTY CMAKE_CONFIGURE_DEPENDS deploy/helm/hearth/Chart.yaml)
file(STRINGS deploy/helm/hearth/Chart.yaml release REGEX "^version:")
string(REGEX MATCH "[0-9.]+" release "${release}")

set(CMAKE_BUILD_TYPE_INIT Release)
set(CMAKE_CXX_FLAGS_RELEASE -O2 CACHE STRING "Options of a release build, which keeps assertions")
project(hearth VERSION ${release} LANGUAGES C CXX)  # C too: CapnProtoConfig needs it

list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/.ci/cmake")
# The newest cross compiler for arm64 is GCC 15.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16
   AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "Hearth needs GCC 16 or later, and ${CMAKE_CXX_COMPILER} is "
    "${CMAKE_CXX_COMPILER_VERSION}. Put a newer one first on PATH, and delete the build folder.")
endif()
set(CMAKE_C_STANDARD 23)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # There are none, and a scan would read every file twice.
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ON)

include(HearthLibraries)
hearth_find_package(PkgConfig)
find_package(CAF REQUIRED)
hearth_find_package(CapnProto)
if(CapnProto_VERSION VERSION_LESS 1)
  include_directories(SYSTEM .ci/cmake/old_capnp)
endif()
hearth_find_package(RocksDB)
find_package(GTest QUIET)
option(HEARTH_TESTS "Build the tests, which need GoogleTest and Python" ${GTest_FOUND})
hearth_find_package(fmt)
hearth_find_package(spdlog)
hearth_find_package(nlohmann_json)
hearth_find_package(CLI11)
hearth_find_package(range-v3)
hearth_find_package(Boost 1.81)
hearth_find_modules(TOMLPLUSPLUS tomlplusplus)  # its compiled form
hearth_find_modules(PROMETHEUS prometheus-cpp-core)
hearth_find_modules(SODIUM libsodium)
hearth_find_modules(UTF8PROC libutf8proc)
hearth_find_modules(JEMALLOC jemalloc)

add_library(hearth_warnings INTERFACE)
target_compile_options(hearth_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror)
# As soon as it optimises, GCC sees members of a std::variant that are not there, and guesses at
# overflows and dangling pointers inside the standard library's inlined copies. The sanitizers look
# after the real ones.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(hearth_warnings INTERFACE
    -Wno-maybe-uninitialized -Wno-array-bounds -Wno-stringop-overflow -Wdangling-pointer=1
    $<$<COMPILE_LANGUAGE:CXX>:-Wno-dangling-reference>)
endif()
# What a compiler that CI does not run has to say must not stop anybody's build.
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" OR NOT CMAKE_CXX_COMPILER_VERSION MATCHES "^(16|22)\\.")
  target_compile_options(hearth_warnings INTERFACE -Wno-error)
endif()

# Only some builds of GCC ask for these. A home saves its index only if its program has a build id.
add_link_options(LINKER:--build-id LINKER:--as-needed)
# Without a run path, the programs of a GCC in a folder of its own would load the system's older
# libstdc++. A system's own compiler needs none.
execute_process(
  COMMAND "${CMAKE_CXX_COMPILER}" ${hearth_gcc_options} -print-file-name=libstdc++.so.6
  OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH "${runtime}" runtime)
cmake_path(GET runtime PARENT_PATH runtime_folder)
if(EXISTS "${runtime}" AND NOT runtime_folder MATCHES "^(/usr)?/lib(64|/[^/]+-linux-gnu)?$")
  add_link_options("$<$<LINK_LANGUAGE:CXX>:LINKER:-rpath,${runtime_folder}>")
endif()
find_program(HEARTH_LLD ld.lld)
if(HEARTH_LLD)  # A fifth of the time of the default linker.
  add_link_options(-fuse-ld=lld)
endif()

include(HearthCache)
include(HearthLayer)
include(HearthStatic)
include(HearthUnity)
add_subdirectory(messages)
add_subdirectory(storage)
add_subdirectory(actors)
add_subdirectory(sim)
add_subdirectory(nodes)
if(HEARTH_UNITY)
  include(units)
endif()
add_subdirectory(deploy)
if(HEARTH_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
add_subdirectory(bench EXCLUDE_FROM_ALL)
