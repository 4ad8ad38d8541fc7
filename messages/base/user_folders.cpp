#include "messages/base/user_folders.hpp"

#include <cstdlib>

namespace hearth {

std::string process_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

std::filesystem::path user_folder(UserFolder kind, const VariableLookup& lookup) {
  const bool is_config = kind == UserFolder::config;
  const std::filesystem::path base = lookup(is_config ? "XDG_CONFIG_HOME" : "XDG_DATA_HOME");
  if (base.is_absolute()) {
    return base / "hearth";
  }
  if (const std::filesystem::path home = lookup("HOME"); home.is_absolute()) {
    return home / (is_config ? ".config/hearth" : ".local/share/hearth");
  }
  return is_config ? "/etc/hearth" : "/var/lib/hearth";
}

std::string expand_home(const std::string& path, const VariableLookup& lookup) {
  const auto home = lookup("HOME");
  const bool expands = (path == "~" || path.starts_with("~/")) && home.starts_with('/');
  return expands ? home + path.substr(1) : path;
}

}  // namespace hearth
