# page: the web app of web/, built by Vite and embedded. npm works on a copy in the build folder,
# and installs only what the build needs.
find_program(HEARTH_NPM npm)
if(NOT HEARTH_NPM)
  message(FATAL_ERROR "npm is missing, and the web app is built with it. "
    "Install Node.js 26 or later with npm.")
endif()

set(web "${CMAKE_SOURCE_DIR}/web")
set(copy "${CMAKE_CURRENT_BINARY_DIR}/web")
set(installed "${CMAKE_CURRENT_BINARY_DIR}/npm_installed")
set(built_source "${CMAKE_CURRENT_BINARY_DIR}/built_files.cpp")
set(manifests "${web}/package.json" "${web}/package-lock.json" "${web}/.npmrc")
set(settings "${web}/index.html" "${web}/tsconfig.json" "${web}/vite.config.ts")
file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${web}/src/*" "${web}/public/*" "${web}/tools/*")
file(MAKE_DIRECTORY "${copy}")

add_custom_command(OUTPUT "${installed}"
  COMMAND "${CMAKE_COMMAND}" -E copy ${manifests} .
  COMMAND "${HEARTH_NPM}" ci --omit=dev --ignore-scripts --prefer-offline --loglevel=error
  COMMAND "${CMAKE_COMMAND}" -E touch "${installed}"
  DEPENDS ${manifests} WORKING_DIRECTORY "${copy}"
  COMMENT "Installing the web app's npm packages" VERBATIM)
add_custom_command(OUTPUT "${built_source}"
  COMMAND "${CMAKE_COMMAND}" -E rm -rf src public tools
  COMMAND "${CMAKE_COMMAND}" -E copy ${settings} .
  COMMAND "${CMAKE_COMMAND}" -E copy_directory "${web}/src" src
  COMMAND "${CMAKE_COMMAND}" -E copy_directory "${web}/public" public
  COMMAND "${CMAKE_COMMAND}" -E copy_directory "${web}/tools" tools
  COMMAND "${CMAKE_COMMAND}" -E env "HEARTH_WEB_SOURCE=${built_source}"
    "${HEARTH_NPM}" run --silent build -- --logLevel warn
  DEPENDS "${installed}" ${settings} ${sources} WORKING_DIRECTORY "${copy}"
  COMMENT "Building the web app" VERBATIM)

hearth_layer(node_page FOLDER nodes/home/api/page
  SOURCES manual.cpp static_files.cpp
  HEADERS manual.hpp static_files.hpp
  INTERNAL built_files.hpp
  PUBLIC hearth::node_http
  PRIVATE hearth::node_support)
target_sources(hearth_node_page PRIVATE "${built_source}")
set_source_files_properties("${built_source}" PROPERTIES
  COMPILE_OPTIONS -Wno-overlength-strings SKIP_UNITY_BUILD_INCLUSION ON)
