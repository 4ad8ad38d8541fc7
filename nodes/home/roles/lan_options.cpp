#include "nodes/home/roles/lan_options.hpp"

#include "nodes/common/settings/node_settings.hpp"
#include "nodes/home/dlna/lan_interface.hpp"
#include "nodes/home/dlna/profile_check.hpp"

namespace hearth::cli {

Result<void> check_lan_options(const LanOptions& options) {
  auto usable = options.dlna.empty() ? Result<void>() : dlna::check_interface(options.dlna);
  if (usable && !options.dlna_profiles.empty()) {
    usable = dlna::check_profiles(options.dlna_profiles);
  }
  return usable ? usable : Error{ErrorCode::value_invalid, usable.error().detail};
}

void add_lan_settings(Schema& schema, const std::string& role) {
  schema.push_back(
      {role,
       "dlna",
       "dlna",
       false,
       {""},
       role == "home"
           ? "Show the media to every TV and radio on INTERFACE, or auto; or off. It is "
             "remembered; at first: off"
           : "Show the media to every TV and radio on INTERFACE, or auto; default: off"});
  schema.push_back({role,
                    "dlna_profiles",
                    "dlna-profiles",
                    false,
                    {""},
                    "File with further device profiles",
                    /*is_path=*/true});
}

Result<LanOptions> lan_options(const Settings& settings, const std::string& role) {
  const auto interface = settings.text(role + ".dlna");
  LanOptions options{interface == "off" ? "" : interface};
  if (const auto usable = check_lan_options(options); !usable) {
    return setting_error(settings, role + ".dlna", usable.error().detail);
  }
  options.dlna_profiles = settings.text(role + ".dlna_profiles");
  if (const auto usable = check_lan_options(options); !usable) {
    return setting_error(settings, role + ".dlna_profiles", usable.error().detail);
  }
  return options;
}

}  // namespace hearth::cli
