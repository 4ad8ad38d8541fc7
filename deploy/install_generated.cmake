# Generates files during `cmake --install`, because only then is the prefix known. They pass through
# a temporary folder, so that an installation by root leaves none of them in the build folder.
cmake_policy(VERSION 4.4)

macro(hearth_make_staging)
  execute_process(COMMAND mktemp -d OUTPUT_VARIABLE staging OUTPUT_STRIP_TRAILING_WHITESPACE
    COMMAND_ERROR_IS_FATAL ANY)
endmacro()

macro(hearth_install_staging folder)
  file(INSTALL "${staging}/" DESTINATION "${CMAKE_INSTALL_PREFIX}/${folder}")
  file(REMOVE_RECURSE "${staging}")
  set(CMAKE_INSTALL_MANIFEST_FILES "${CMAKE_INSTALL_MANIFEST_FILES}" PARENT_SCOPE)
endmacro()

function(hearth_install_manual program)
  hearth_make_staging()
  execute_process(COMMAND python3 -B "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/manual/generate.py"
    "${program}" "${staging}" COMMAND_ERROR_IS_FATAL ANY)
  hearth_install_staging(share)
endfunction()

# hearth_install_units(<system|user> <role>...)
function(hearth_install_units manager)
  set(templates "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/systemd")
  get_filename_component(HEARTH "${CMAKE_INSTALL_PREFIX}/bin/hearth" ABSOLUTE)
  string(REPLACE "%" "%%" HEARTH "${HEARTH}")
  if(HEARTH MATCHES " ")
    set(HEARTH "\"${HEARTH}\"")
  endif()
  file(READ "${templates}/common.conf" COMMON)
  file(READ "${templates}/system.conf" SYSTEM)
  hearth_make_staging()
  foreach(role IN LISTS ARGN)
    configure_file("${templates}/hearth-${role}.service.in" "${staging}/hearth-${role}.service"
      @ONLY)
  endforeach()
  # Below a prefix such as ~/.local, systemd searches only share/ for user units.
  if(manager STREQUAL "user" AND NOT CMAKE_INSTALL_PREFIX MATCHES "^/usr(/local)?$")
    hearth_install_staging(share/systemd/user)
  else()
    hearth_install_staging(lib/systemd/${manager})
  endif()
endfunction()
