# The toolchain of the preset arm64: Debian's cross compiler, and the sysroot that
# deploy/sysroot.sh makes. `./dev package --arch arm64` sets HEARTH_SYSROOT.
if(NOT HEARTH_SYSROOT)
  message(FATAL_ERROR "HEARTH_SYSROOT is not set: run ./dev package --arch arm64")
endif()
set(CMAKE_TRY_COMPILE_PLATFORM_VARIABLES HEARTH_SYSROOT)

set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_SYSROOT "${HEARTH_SYSROOT}")
set(CMAKE_C_COMPILER aarch64-linux-gnu-gcc)
set(CMAKE_CXX_COMPILER aarch64-linux-gnu-g++)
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
set(CMAKE_EXE_LINKER_FLAGS_INIT "-B${lld_folder}")
set(CMAKE_SHARED_LINKER_FLAGS_INIT "-B${lld_folder}")
set(CMAKE_MODULE_LINKER_FLAGS_INIT "-B${lld_folder}")
