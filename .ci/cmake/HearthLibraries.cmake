# Finds libraries, and stops with the remedy if one is missing or has the wrong version.

function(hearth_require is_found what)
  if(NOT is_found)
    message(FATAL_ERROR "Hearth needs ${what}, which was not found. On Debian and its relatives, "
      "run '.ci/install build'. Elsewhere, install its development package; .ci/packages/build.txt "
      "has Debian's names. If it is in an unusual place, give -DCMAKE_PREFIX_PATH=DIR.")
  endif()
endfunction()

# hearth_find_package(<name> [<version>])
macro(hearth_find_package name)
  find_package(${name} ${ARGN} QUIET)
  string(JOIN " " wanted ${name} ${ARGN})
  hearth_require("${${name}_FOUND}" "${wanted}")
endmacro()

# hearth_find_modules(<prefix> <pkg-config module>...) defines PkgConfig::<prefix>.
macro(hearth_find_modules prefix)
  pkg_check_modules(${prefix} IMPORTED_TARGET GLOBAL ${ARGN})
  string(JOIN " with " wanted ${ARGN})
  hearth_require("${${prefix}_FOUND}" "${wanted}")
endmacro()
