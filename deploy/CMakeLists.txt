# Install rules. Each component is a Debian package. The folders below the prefix are fixed,
# because the programs find each other and the drills relative to their own path.

install(TARGETS hearth hearth-prober hearth-sandbox hearth-drill DESTINATION bin COMPONENT hearth)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/sim/drills" DESTINATION share/hearth COMPONENT hearth
  FILES_MATCHING PATTERN "*.toml")
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs" DESTINATION share/doc/hearth COMPONENT hearth)
install(FILES "${PROJECT_SOURCE_DIR}/README.md" DESTINATION share/doc/hearth COMPONENT hearth)
install(FILES compose.yaml DESTINATION share/doc/hearth/examples COMPONENT hearth)
install(FILES drills/ssh-systemd.toml drills/kubectl.toml DESTINATION share/hearth/inventories
  COMPONENT hearth)

install(FILES desktop/hearth.desktop DESTINATION share/applications COMPONENT hearth)
install(FILES desktop/metainfo.xml DESTINATION share/metainfo
  RENAME app.hearth.hearth.metainfo.xml COMPONENT hearth)
install(FILES "${PROJECT_SOURCE_DIR}/web/public/icon.svg"
  DESTINATION share/icons/hicolor/scalable/apps RENAME hearth.svg COMPONENT hearth)
install(FILES desktop/polkit.rules DESTINATION share/polkit-1/rules.d RENAME 60-hearth.rules
  COMPONENT hearth)

# Only the bundled tree has these two: see bundle/bundle.py.
add_library(hearth-glibc SHARED bundle/arc4random.c)
target_link_libraries(hearth-glibc PRIVATE
  -Wl,--no-as-needed m resolv -l:libpthread.so.0 -l:libdl.so.2 -l:librt.so.1)
add_library(hearth-loader MODULE bundle/loader.c)
target_include_directories(hearth-loader PRIVATE ../nodes/home/embed)
target_compile_definitions(hearth-loader PRIVATE _GNU_SOURCE)
target_link_options(hearth-loader PRIVATE
  LINKER:-soname,libhearth-home.so.1,-z,nodelete,--no-undefined-version
  "LINKER:--version-script=${PROJECT_SOURCE_DIR}/nodes/home/embed/exports.map")
add_dependencies(hearth-home hearth-glibc hearth-loader)

install(TARGETS hearth-home LIBRARY DESTINATION lib
  COMPONENT libhearth-home1 NAMELINK_COMPONENT libhearth-home-dev)
include(CMakePackageConfigHelpers)
write_basic_package_version_file(hearth-home-config-version.cmake COMPATIBILITY AnyNewerVersion)
configure_file(library/hearth-home.pc.in hearth-home.pc @ONLY)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/hearth-home.pc" DESTINATION lib/pkgconfig
  COMPONENT libhearth-home-dev)
install(FILES library/hearth-home-config.cmake
  "${CMAKE_CURRENT_BINARY_DIR}/hearth-home-config-version.cmake"
  DESTINATION lib/cmake/hearth-home COMPONENT libhearth-home-dev)
install(FILES "${PROJECT_SOURCE_DIR}/nodes/home/embed/hearth/home.h" DESTINATION include/hearth
  COMPONENT libhearth-home-dev)
install(FILES "${PROJECT_SOURCE_DIR}/nodes/home/embed/examples/embed.c"
  "${PROJECT_SOURCE_DIR}/nodes/home/embed/examples/host.py"
  DESTINATION share/doc/hearth/examples COMPONENT libhearth-home-dev)

install(FILES systemd/sysctl.conf DESTINATION lib/sysctl.d RENAME 30-hearth.conf
  COMPONENT hearth-server)
foreach(kind IN ITEMS modules-load sysusers)
  install(FILES systemd/${kind}.conf DESTINATION lib/${kind}.d RENAME hearth.conf
    COMPONENT hearth-server)
endforeach()
install(FILES systemd/hearth-export.timer DESTINATION lib/systemd/system COMPONENT hearth-server)
install(FILES systemd/hearth.default DESTINATION share/doc/hearth-server/examples
  COMPONENT hearth-server)
install(FILES monitoring/alerts.yml monitoring/dashboard.json monitoring/heartbeat.rules
  DESTINATION share/hearth/monitoring COMPONENT hearth-server)
install(PROGRAMS drills/hearth-fault DESTINATION sbin COMPONENT hearth-server)

# The manual is made from what the program prints, so a foreign one needs its emulator.
set(program "$<TARGET_FILE:hearth>")
if(CMAKE_CROSSCOMPILING)
  list(JOIN CMAKE_CROSSCOMPILING_EMULATOR "' '" emulator)
  configure_file(manual/emulated-hearth.in emulated-hearth @ONLY)
  set(program "${CMAKE_CURRENT_BINARY_DIR}/emulated-hearth")
endif()
install(SCRIPT install_generated.cmake ALL_COMPONENTS)
install(CODE "hearth_install_manual([[${program}]])" COMPONENT hearth)
install(CODE "hearth_install_units(user home gateway)" COMPONENT hearth)
install(CODE "hearth_install_units(system server directory super-peer edge export)"
  COMPONENT hearth-server)
