#include "nodes/common/account/share_text.hpp"

#include "messages/base/names.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/common/account/device_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>

namespace hearth::cli::account {

namespace {

constexpr std::chrono::minutes longest = std::chrono::hours(24 * 3660);

std::vector<directory::Device> homes_of(const std::vector<directory::Device>& devices) {
  std::vector<directory::Device> homes;
  std::copy_if(devices.begin(), devices.end(), std::back_inserter(homes),
               [](const auto& device) { return device.kind == directory::DeviceKind::home; });
  return homes;
}

Error no_home(const std::string& text) {
  return {ErrorCode::home_unknown,
          fmt::format("no home \"{}\": `hearth device ls` has names and ids", printable(text))};
}

bool is_over(const directory::ShareGranted& share, std::int64_t now_ms) {
  return share.expires_ms != 0 && share.expires_ms <= now_ms;
}

std::string end_text(const directory::ShareGranted& share, std::int64_t now_ms) {
  return share.expires_ms == 0 ? "for good"
                               : fmt::format("{} {}", is_over(share, now_ms) ? "ended" : "until",
                                             time_text(WallTime(Millis(share.expires_ms))));
}

std::string folder_text(const directory::ShareGranted& share, const std::string& path,
                        const std::vector<client::HomeView>& homes) {
  if (share.folder.is_zero() || !path.empty()) {
    return share.folder.is_zero() ? "all" : printable(path);
  }
  const bool is_online = std::any_of(homes.begin(), homes.end(), [&](const auto& home) {
    return home.home == share.home && home.online;
  });
  return is_online ? "(a folder that the home does not list now)"
                   : "(a folder; the home is offline)";
}

std::string shared_path(const FolderNames& names, const directory::ShareGranted& share) {
  const auto found = names.find({share.home, share.folder});
  return found == names.end() ? std::string() : found->second;
}

/// Quotes an older name that would look like another account's.
std::string account_label(const std::string& name) {
  if (name != visible_name(name)) {
    return fmt::format("\"{}\"", printable(name));
  }
  return name.empty() ? "?" : printable(name);
}

std::string expiry_json(const directory::ShareGranted& share) {
  return json_text_or_null(share.expires_ms == 0 ? std::string()
                                                 : time_text(WallTime(Millis(share.expires_ms))));
}

std::string received_json(const client::HomeView& home, const directory::Share& share,
                          const FolderNames& names, std::int64_t now_ms) {
  return json_object({{"number", std::to_string(share.number)},
                      {"from", json_text_or_null(home.owner_name)},
                      {"account", json_text(to_text(home.owner))},
                      {"words", json_text(seal::account_words(home.owner))},
                      {"home", json_text(to_text(home.home))},
                      {"homeName", json_text_or_null(home.name)},
                      {"whole", json_bool(share.granted.folder.is_zero())},
                      {"folder", json_text_or_null(shared_path(names, share.granted))},
                      {"expires", expiry_json(share.granted)},
                      {"ended", json_bool(is_over(share.granted, now_ms))}});
}

}  // namespace

Result<SharePlace> find_place(const std::vector<directory::Device>& devices,
                              const std::string& text) {
  const auto homes = homes_of(devices);
  auto whole = find_device(homes, text);
  if (whole) {
    return SharePlace{std::move(whole.value()), {}};
  }
  if (whole.error().code != ErrorCode::device_unknown) {
    return whole.error();
  }
  const auto colon = text.find(':');
  if (colon == std::string::npos) {
    return no_home(text);
  }
  auto home = find_device(homes, text.substr(0, colon));
  if (!home) {
    return home.error().code == ErrorCode::device_unknown ? no_home(text.substr(0, colon))
                                                          : home.error();
  }
  auto folder = text.substr(colon + 1);
  if (folder.find_first_not_of('/') == std::string::npos) {
    return Error{ErrorCode::value_invalid,
                 "name a folder behind the colon, or leave both out and add --everything"};
  }
  return SharePlace{std::move(home.value()), std::move(folder)};
}

Result<std::chrono::seconds> read_duration(const std::string& text) {
  if (const auto time = parse_duration(text); time && time->count() > 0 && *time <= longest) {
    return *time;
  }
  return Error{
      ErrorCode::value_invalid,
      fmt::format("\"{}\" is no time: like 90m, 12h, 30d or 8w, up to ten years", printable(text))};
}

std::string to_table(const std::vector<GivenShare>& given,
                     const std::vector<client::HomeView>& homes, std::int64_t now_ms,
                     const FolderNames& received) {
  std::string text;
  for (const auto& each : given) {
    const auto& granted = each.share.granted;
    text += fmt::format(
        "{:>5}  to    {}  {}:{}  {}  ({}){}\n", each.share.number, account_label(each.grantee),
        printable(each.home), folder_text(granted, each.folder, homes), end_text(granted, now_ms),
        seal::account_words(granted.grantee), each.originals == true ? "  with originals" : "");
  }
  for (const auto& home : homes) {
    for (const auto& share : home.shares) {
      text += fmt::format(
          "{:>5}  from  {}  {}:{}  {}  ({})\n", share.number, account_label(home.owner_name),
          home.name.empty() ? to_text(home.home).substr(0, 16) : printable(home.name),
          folder_text(share.granted, shared_path(received, share.granted), homes),
          end_text(share.granted, now_ms), seal::account_words(home.owner));
    }
  }
  return text;
}

std::string to_json(const GivenShare& given, std::int64_t now_ms) {
  const auto& granted = given.share.granted;
  return json_object(
      {{"number", std::to_string(given.share.number)},
       {"to", json_text_or_null(given.grantee)},
       {"account", json_text(to_text(granted.grantee))},
       {"words", json_text(seal::account_words(granted.grantee))},
       {"home", json_text(to_text(granted.home))},
       {"homeName", json_text(given.home)},
       {"whole", json_bool(granted.folder.is_zero())},
       {"folder", json_text_or_null(given.folder)},
       {"originals", given.originals ? std::string(json_bool(*given.originals)) : "null"},
       {"lost", json_bool(given.is_lost)},
       {"expires", expiry_json(granted)},
       {"ended", json_bool(is_over(granted, now_ms))}});
}

std::string to_json(const std::vector<GivenShare>& given,
                    const std::vector<client::HomeView>& homes, std::int64_t now_ms,
                    const FolderNames& received) {
  std::vector<std::string> out;
  for (const auto& each : given) {
    out.push_back(to_json(each, now_ms));
  }
  std::vector<std::string> in;
  for (const auto& home : homes) {
    for (const auto& share : home.shares) {
      in.push_back(received_json(home, share, received, now_ms));
    }
  }
  return json_object({{"given", json_array(out)}, {"received", json_array(in)}});
}

}  // namespace hearth::cli::account
