# cmake -DSOURCE=<checkout> -DVERSION=<release> -DOUT=<file.cpp> -P write_version.cmake
# Every build runs this. It touches OUT only if the version or the commit has changed.
set(commit "$Format:%H$")  # `git archive` fills this in.
if(EXISTS "${SOURCE}/.git")  # An unpacked archive may lie inside another repository.
  execute_process(COMMAND git -c "safe.directory=${SOURCE}" -C "${SOURCE}" rev-parse HEAD
    OUTPUT_VARIABLE commit ERROR_QUIET)
endif()
string(SUBSTRING "${commit}" 0 8 commit)
if(NOT commit MATCHES "^[0-9a-f]+$")
  set(commit unknown)
endif()
file(CONFIGURE OUTPUT "${OUT}" CONTENT [[
namespace hearth::cli {
extern const char* const version = "@VERSION@";
extern const char* const commit = "@commit@";
extern const char* const build_name = "@VERSION@ (@commit@)";
}
]] @ONLY)
