# find_package(hearth-home) defines the target hearth::home. The installation may be moved.
if(NOT TARGET hearth::home)
  get_filename_component(_hearth_lib "${CMAKE_CURRENT_LIST_DIR}/../.." REALPATH)
  get_filename_component(_hearth_include "${_hearth_lib}/../include" ABSOLUTE)
  add_library(hearth::home SHARED IMPORTED)
  set_target_properties(hearth::home PROPERTIES
    IMPORTED_LOCATION "${_hearth_lib}/libhearth-home.so.1"
    IMPORTED_SONAME libhearth-home.so.1
    INTERFACE_INCLUDE_DIRECTORIES "${_hearth_include}")
  unset(_hearth_lib)
  unset(_hearth_include)
endif()
