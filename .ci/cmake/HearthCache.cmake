# Compiles through ccache where it is installed, with settings under which all checkouts of a user
# share their results. A path of the checkout in a compiler option would defeat that, so code that
# needs one includes "checkout_paths.hpp", and only that code is compiled for each checkout.
find_program(HEARTH_CCACHE ccache)
if(HEARTH_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER env "CCACHE_BASEDIR=${CMAKE_SOURCE_DIR}" CCACHE_NOHASHDIR=1
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime
    "${HEARTH_CCACHE}")
  # ccache tells compilers by name. If it does not know GCC behind a script, it shares no
  # precompiled header between checkouts, and so no unit either.
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    list(INSERT CMAKE_CXX_COMPILER_LAUNCHER 1 CCACHE_COMPILERTYPE=gcc)
  endif()
  add_compile_options(
    $<$<CXX_COMPILER_ID:GNU>:-fpch-preprocess>
    "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
endif()

file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/checkout/checkout_paths.hpp" CONTENT [[
#pragma once
#define HEARTH_SOURCE_DIR "@CMAKE_SOURCE_DIR@"
#define HEARTH_PROGRAMS "@CMAKE_BINARY_DIR@"
]] @ONLY)
include_directories("${CMAKE_BINARY_DIR}/checkout")
