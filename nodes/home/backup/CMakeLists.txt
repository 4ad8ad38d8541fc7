# backup: keeps a home's data through damage, a full disk and a move to another PC.
hearth_find_package(ZLIB)
hearth_layer(node_backup FOLDER nodes/home/backup
  SOURCES backup_file.cpp backup_folder.cpp create_backup.cpp daily_backup.cpp damage.cpp
    disk_guard.cpp choice_limits.cpp home_files.cpp home_log.cpp replacement.cpp restore.cpp
    restore_plan.cpp lost_access.cpp revocation_file.cpp revocation_record.cpp rejoin.cpp
  HEADERS backup_file.hpp backup_folder.hpp create_backup.hpp daily_backup.hpp damage.hpp
    disk_guard.hpp choice_limits.hpp home_files.hpp lost_access.hpp restore.hpp
    revocation_file.hpp revocation_record.hpp rejoin.hpp
  INTERNAL home_log.hpp replacement.hpp restore_plan.hpp
  PUBLIC hearth::node_process
  PRIVATE hearth::node_settings hearth::node_storage hearth::storage_rocks fmt::fmt ZLIB::ZLIB
    PkgConfig::TOMLPLUSPLUS hearth::input_bounds nlohmann_json::nlohmann_json)
