# Install rules. Each component is a Debian package. The folders below the prefix are fixed,
# because the programs find each other and the drills relative to their own path.

install(TARGETS hearth hearth-prober hearth-drill DESTINATION bin COMPONENT hearth)
install(DIRECTORY "${PROJECT_SOURCE_DIR}/sim/drills" DESTINATION share/hearth COMPONENT hearth
  FILES_MATCHING PATTERN "*.toml")
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs" DESTINATION share/doc/hearth COMPONENT hearth)
install(FILES "${PROJECT_SOURCE_DIR}/README.md" DESTINATION share/doc/hearth COMPONENT hearth)

install(FILES systemd/sysctl.conf DESTINATION lib/sysctl.d RENAME 30-hearth.conf
  COMPONENT hearth-server)
foreach(kind IN ITEMS modules-load sysusers)
  install(FILES systemd/${kind}.conf DESTINATION lib/${kind}.d RENAME hearth.conf
    COMPONENT hearth-server)
endforeach()
install(FILES systemd/hearth.default DESTINATION share/doc/hearth-server/examples
  COMPONENT hearth-server)

install(SCRIPT install_generated.cmake ALL_COMPONENTS)
install(CODE "hearth_install_manual([[$<TARGET_FILE:hearth>]])"
  COMPONENT hearth)
install(CODE "hearth_install_units(user home gateway)" COMPONENT hearth)
install(CODE "hearth_install_units(system server directory super-peer)" COMPONENT hearth-server)
