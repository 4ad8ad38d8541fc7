#include "nodes/home/backup/choice_limits.hpp"

#include "messages/base/ids.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <string_view>

namespace hearth::backup {
namespace {

using ChoiceJson = nlohmann::ordered_json;

constexpr const char* dlna_folders_choice = "dlna_folders.json";
constexpr const char* whole_library = "everything";

/// A member of a JSON choice that is a list of things that are given, or else a switch.
struct GivingMember {
  const char* file;
  const char* name;
  const char* off = "false";  ///< The value of a switch that gives nothing.
  /// Whether a flag or a setting decides until the owner has chosen, so that it may be on.
  bool is_on_at_first = false;
};

constexpr auto giving_members = std::to_array<GivingMember>({
    {"dlna_networks.json", "networks"},
    {"lan_networks.json", "networks"},
    {"outside/listenbrainz.json", "tokens"},
    {"outside/tmdb.json", "key", R"("")"},
    {"screens.json", "shortAddress"},
    {"screens.json", "phonesUseRenderers"},
    {"follow_symlinks.json", "value", R"("false")", true},
    {"public_url.json", "value", R"("")", true},
    {"https/state.json", "choice", R"({"enabled":false,"setting":true})", true},
});

/// ChoiceFilter goes through what a choice gives, and leaves out what a limit lacks.
class ChoiceFilter {
 public:
  explicit ChoiceFilter(const ChoiceLimit& limit) : limit_(limit) {}

  std::string run(const std::string& file, const std::string& text) {
    const auto left = filter(file, text);
    return has_dropped_ ? left : text;
  }
  [[nodiscard]] const std::set<std::string>& met() const { return met_; }

 private:
  bool keeps(const std::string& name) {
    met_.insert(name);
    const bool is_kept = limit_.given.contains(name);
    has_dropped_ = has_dropped_ || !is_kept;
    return is_kept;
  }

  /// The record is outside the data folder, so it must not tell a path or a token.
  bool keeps_digest_of(const std::string& value) {
    return keeps(to_text(seal::digest_as<ItemId>(Bytes(value.begin(), value.end()))));
  }

  std::vector<std::string> kept_parts(const std::string& text, std::string_view separators) {
    auto parts = split_at_any(text, separators);
    std::erase_if(parts,
                  [this](const auto& part) { return part == "off" || !keeps_digest_of(part); });
    return parts;
  }

  std::string filter(const std::string& file, const std::string& text) {
    if (file == "lan") {
      const auto interfaces = kept_parts(text, ", \r\n");
      return interfaces.empty() ? "off\n" : fmt::format("{}\n", fmt::join(interfaces, ","));
    }
    if (file == "dlna") {
      return text.starts_with("on ") && !keeps_digest_of(text) ? "off" + text.substr(2) : text;
    }
    if (!file.ends_with(".json")) {
      std::string paths;
      for (const auto& path : kept_parts(text, std::string_view("\0", 1))) {
        paths += path + '\0';
      }
      return paths;
    }
    auto json = input::json_or_null<ChoiceJson>(text.empty() ? R"({"version":1})" : text);
    // The state of HTTPS has more members than its switch, and is missing only if that was never
    // on.
    if (!json.is_object() || (text.empty() && file.starts_with("https/"))) {
      return text;
    }
    if (file == dlna_folders_choice) {
      filter_dlna_folders(json, text.empty());
    }
    for (const auto& member : giving_members) {
      if (file == member.file) {
        filter_member(json, member);
      }
    }
    return input::dump_json(json) + "\n";
  }

  void filter_member(ChoiceJson& json, const GivingMember& member) {
    auto& value = json[member.name];
    if (value.is_array()) {
      std::erase_if(value.get_ref<ChoiceJson::array_t&>(),
                    [this](const auto& each) { return !keeps_digest_of(input::dump_json(each)); });
      return;
    }
    const auto off = input::json_or_null<ChoiceJson>(member.off);
    const bool is_on = value.is_null()     ? member.is_on_at_first
                       : value.is_object() ? value["enabled"] != false
                                           : value != off;
    if (is_on && !keeps(member.name)) {
      value = off;
    }
  }

  /// These ids are named as they are, because the whole library may have to shrink to them. Without
  /// a file, DLNA shows everything in a household of one, but nothing in a family.
  void filter_dlna_folders(ChoiceJson& json, bool is_missing) {
    auto folders = ChoiceJson::array();
    if (!is_missing && json[whole_library] != true) {
      std::ranges::copy_if(json["folders"], std::back_inserter(folders), [this](const auto& id) {
        return id.is_string() && keeps(id.template get<std::string>());
      });
    } else if (!keeps(whole_library) && !is_missing) {
      for (const auto& each : limit_.given) {
        folders.push_back(each.first);
      }
    }
    json[whole_library] = false;
    json["folders"] = std::move(folders);
  }

  const ChoiceLimit& limit_;
  std::set<std::string> met_;
  bool has_dropped_ = false;
};

}  // namespace

std::vector<std::string> giving_choices() {
  std::vector<std::string> files{"media_folders", "media_roots", "lan", "dlna",
                                 dlna_folders_choice};
  for (const auto& member : giving_members) {
    if (files.back() != member.file) {
      files.emplace_back(member.file);
    }
  }
  return files;
}

std::set<std::string> given_by(const std::string& file, const std::string& text) {
  const ChoiceLimit nothing;
  ChoiceFilter filter(nothing);
  filter.run(file, text);
  return filter.met();
}

void ChoiceLimit::change(const std::set<std::string>& before, const std::set<std::string>& after,
                         std::int64_t now_ms) {
  for (const auto& each : given) {  // The clock may have been set back.
    now_ms = std::max(now_ms, each.second + 1);
  }
  now_ms = std::max(now_ms, at_ms + 1);
  // The whole library withdraws none of the folders before it.
  if (!std::ranges::includes(after, before) && !after.contains(whole_library)) {
    at_ms = now_ms;
    std::erase_if(given, [&after](const auto& each) { return !after.contains(each.first); });
  }
  for (const auto& name : after) {
    if (!before.contains(name)) {
      given[name] = now_ms;
    }
  }
}

void ChoiceLimit::merge(const ChoiceLimit& other) {
  std::erase_if(given, [&other](const auto& each) {
    return !other.given.contains(each.first) && each.second < other.at_ms;
  });
  for (const auto& [name, since_ms] : other.given) {
    if (given.contains(name) || since_ms >= at_ms) {
      given[name] = std::max(given[name], since_ms);
    }
  }
  at_ms = std::max(at_ms, other.at_ms);
}

std::string ChoiceLimit::narrowed(const std::string& file, const std::string& text) const {
  return ChoiceFilter(*this).run(file, text);
}

bool NarrowedChoice::drops(const std::string& path) const {
  const auto entry = '\0' + path + '\0';
  return ('\0' + before).contains(entry) && !('\0' + after).contains(entry);
}

}  // namespace hearth::backup
