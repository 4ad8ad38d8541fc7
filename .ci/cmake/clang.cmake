# The toolchain of the presets clang and asan: clang 22 with the standard library of the GCC on PATH.
# By itself, clang would take that of Debian's older GCC.
set(CMAKE_C_COMPILER clang-22)
set(CMAKE_CXX_COMPILER clang++-22)

execute_process(COMMAND g++ -print-libgcc-file-name
  OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_folder)
cmake_path(NORMAL_PATH gcc_folder)
set(hearth_gcc_options "--gcc-install-dir=${gcc_folder}")
set(CMAKE_CXX_FLAGS_INIT "${hearth_gcc_options}")
