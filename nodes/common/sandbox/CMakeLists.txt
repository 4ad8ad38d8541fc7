# sandbox: starting and confining the processes that decode untrusted media.
hearth_find_modules(SECCOMP libseccomp)
hearth_layer(node_sandbox FOLDER nodes/common/sandbox
  SOURCES child_process.cpp sandbox.cpp syscall_filter.cpp find_program.cpp program_run.cpp
    kernel_check.cpp
  HEADERS child_process.hpp find_program.hpp kernel_check.hpp program_run.hpp sandbox.hpp
    work_timer.hpp embedded_files.hpp
  INTERNAL syscall_filter.hpp
  PUBLIC hearth::node_support
  PRIVATE PkgConfig::SECCOMP)

# The program carries these libraries, because LD_PRELOAD cannot name a path that has a space.
add_library(late_arguments MODULE late_arguments.c)
target_compile_definitions(late_arguments PRIVATE _GNU_SOURCE)
add_library(inherited_input MODULE inherited_input.c)
target_compile_options(inherited_input PRIVATE -U_FORTIFY_SOURCE)
add_library(no_opening MODULE no_opening.c)
target_compile_definitions(no_opening PRIVATE _GNU_SOURCE)
set(embed_script "${CMAKE_SOURCE_DIR}/.ci/cmake/embed_files.cmake")
add_custom_command(OUTPUT embedded_files.cpp
  COMMAND "${CMAKE_COMMAND}" -DOUT=embedded_files.cpp
    "-DFILES=$<TARGET_FILE:inherited_input>;$<TARGET_FILE:late_arguments>;$<TARGET_FILE:no_opening>"
    -DFOLDER=nodes/common/sandbox -DNAMESPACE=sandbox -P "${embed_script}"
  DEPENDS inherited_input late_arguments no_opening "${embed_script}" VERBATIM)

add_executable(hearth-sandbox sandbox_main.cpp "${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp")
target_link_libraries(hearth-sandbox PRIVATE hearth::node_sandbox)
target_link_options(hearth-sandbox PRIVATE LINKER:--as-needed)
set_target_properties(hearth-sandbox PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
