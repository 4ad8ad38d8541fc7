# sandbox: starting and confining the processes that decode untrusted media.
pkg_check_modules(SECCOMP REQUIRED IMPORTED_TARGET GLOBAL libseccomp)
hearth_layer(node_sandbox FOLDER nodes/common/sandbox
  SOURCES child_process.cpp sandbox.cpp syscall_filter.cpp find_program.cpp program_run.cpp
    kernel_check.cpp
  HEADERS child_process.hpp find_program.hpp kernel_check.hpp program_run.hpp sandbox.hpp
    work_timer.hpp
  INTERNAL syscall_filter.hpp
  PUBLIC hearth::node_support
  PRIVATE PkgConfig::SECCOMP)

add_executable(hearth-sandbox sandbox_main.cpp)
target_link_libraries(hearth-sandbox PRIVATE hearth::node_sandbox)
target_link_options(hearth-sandbox PRIVATE LINKER:--as-needed)
set_target_properties(hearth-sandbox PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
