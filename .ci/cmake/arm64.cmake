# The toolchain of the preset arm64: conda-forge's cross compiler in HEARTH_CROSS_GCC, and in
# HEARTH_SYSROOT the libraries of Debian that deploy/sysroot.sh has unpacked. `./dev` sets both.
if(NOT HEARTH_SYSROOT OR NOT HEARTH_CROSS_GCC)
  message(FATAL_ERROR "HEARTH_SYSROOT or HEARTH_CROSS_GCC is not set: "
    "run ./dev package --arch arm64")
endif()
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES HEARTH_SYSROOT HEARTH_CROSS_GCC)

set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_SYSROOT "${HEARTH_SYSROOT}")
set(CMAKE_C_COMPILER "${HEARTH_CROSS_GCC}/bin/aarch64-conda-linux-gnu-gcc")
set(CMAKE_CXX_COMPILER "${HEARTH_CROSS_GCC}/bin/aarch64-conda-linux-gnu-g++")
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64-static -L "${CMAKE_SYSROOT}")

set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_SYSROOT_DIR} "${CMAKE_SYSROOT}")
set(ENV{PKG_CONFIG_LIBDIR}
  "${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu/pkgconfig:${CMAKE_SYSROOT}/usr/share/pkgconfig")

# A cross compiler does not look for a plain ld.lld in PATH.
find_program(HEARTH_LLD ld.lld REQUIRED)
file(REAL_PATH "${HEARTH_LLD}" lld)
cmake_path(GET lld PARENT_PATH lld_folder)
# conda-forge's cross compiler does not search Debian's multiarch folders either.
foreach(language IN ITEMS C CXX)
  set(CMAKE_${language}_FLAGS_INIT "-idirafter ${CMAKE_SYSROOT}/usr/include/aarch64-linux-gnu")
endforeach()
foreach(kind IN ITEMS EXE SHARED MODULE)
  string(JOIN " " CMAKE_${kind}_LINKER_FLAGS_INIT "-B${lld_folder}"
    "-B${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu" "-L${CMAKE_SYSROOT}/lib/aarch64-linux-gnu")
endforeach()
