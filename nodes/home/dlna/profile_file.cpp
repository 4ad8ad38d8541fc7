#include "nodes/home/dlna/profile_file.hpp"

#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/home/dlna/embedded_files.hpp"
#include "nodes/home/dlna/resource.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "storage/input/toml_text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace hearth::dlna {

namespace {

constexpr std::size_t profile_file_bytes_max = 256U << 10U;
constexpr std::int64_t profile_number_max = 10'000'000;

constexpr std::pair<const char*, home::RenditionFormat> audio_targets[] = {
    {"mp3", home::RenditionFormat::mp3},
    {"aac", home::RenditionFormat::aac},
    {"opus", home::RenditionFormat::opus},
    {"flac", home::RenditionFormat::flac},
    {"lpcm", home::RenditionFormat::lpcm}};

/// Such a name needs no escaping in a URL or in protocolInfo.
bool is_plain_name(std::string_view name) {
  return name.size() <= 64 && ascii_lower(name).find_first_not_of(
                                  "abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string::npos;
}

/// TableReader overwrites values with those that one table has. `finish` reports unknown keys,
/// wrong types and the first failed requirement.
class TableReader {
 public:
  TableReader(const std::filesystem::path& file, const toml::node& table)
      : file_(file), table_(table) {}

  const toml::node* find(const char* key, toml::node_type type) {
    keys_.emplace(key, type);
    const auto* node = toml::node_view(table_)[key].node();
    return node != nullptr && (type == toml::node_type::none || node->type() == type) ? node
                                                                                      : nullptr;
  }

  void require(bool holds, const char* key, std::string_view rule) {
    if (!holds) {
      const auto* node = toml::node_view(table_)[key].node();
      keep(toml_error(file_, node != nullptr ? *node : table_, fmt::format("`{}` {}", key, rule)));
    }
  }

  void read(const char* key, bool& value) {
    if (const auto* node = find(key, toml::node_type::boolean)) {
      value = node->value_or(false);
    }
  }

  void read(const char* key, std::string& value) {
    if (const auto* node = find(key, toml::node_type::string)) {
      value = node->value_or("");
    }
  }

  void read(const char* key, std::uint32_t& value, std::int64_t least = 1) {
    if (const auto* node = find(key, toml::node_type::integer)) {
      const auto number = node->value_or(std::int64_t{0});
      require(number >= 0 && number <= profile_number_max, key,
              fmt::format("must be between 0 and {}", profile_number_max));
      require(number == 0 || number >= least, key,
              fmt::format("must be at least {}, or 0 for no limit", least));
      value = static_cast<std::uint32_t>(number);
    }
  }

  /// A single string counts as a list of one.
  void read(const char* key, std::vector<std::string>& values) {
    if (const auto* node = find(key, toml::node_type::none)) {
      values.clear();
      const auto* list = node->as_array();
      for (std::size_t i = 0; i < (list != nullptr ? list->size() : 1); ++i) {
        values.push_back(ascii_lower((list != nullptr ? (*list)[i] : *node).value_or("")));
        require(!values.back().empty(), key, "must be a list of strings that are not empty");
      }
    }
  }

  template <class Value, class Choices>
  void choose(const char* key, Value& value, const Choices& choices) {
    if (const auto* node = find(key, toml::node_type::string)) {
      std::vector<std::string_view> names;
      for (const auto& [name, choice] : choices) {
        if (ascii_lower(node->value_or("")) == name) {
          value = choice;
          return;
        }
        names.emplace_back(name);
      }
      require(false, key, fmt::format("must be one of: {}", fmt::join(names, ", ")));
    }
  }

  /// Calls `visit` with a reader for each table of an array.
  template <class Visit>
  void each(const char* key, const Visit& visit) {
    if (const auto* node = find(key, toml::node_type::array)) {
      for (const auto& table : *node->as_array()) {
        TableReader inner(file_, table);
        visit(inner);
        keep(inner.finish());
      }
    }
  }

  Result<void> finish() const {
    const auto checked = check_toml_keys(file_, table_, keys_);
    return checked ? outcome_ : checked;
  }

 private:
  void keep(const Result<void>& outcome) {
    if (outcome_) {
      outcome_ = outcome;
    }
  }

  const std::filesystem::path& file_;
  const toml::node& table_;
  TomlKeys keys_;
  Result<void> outcome_;
};

/// A limit that a profile may state in general and for one codec.
struct LimitKey {
  const char* general_key;
  std::uint32_t media::DeviceAbilities::*general;
  const char* codec_key;
  std::uint32_t media::CodecLimits::*of_codec;
  std::int64_t least;
};

using Abilities = media::DeviceAbilities;
using media::CodecLimits;

constexpr LimitKey limit_keys[] = {
    {"sample_rate_max_hz", &Abilities::sample_rate_max_hz, "sample_rate_max_hz",
     &CodecLimits::sample_rate_max_hz, 8000},
    {"channels_max", &Abilities::channels_max, "channels_max", &CodecLimits::channels_max, 1},
    {"width_max", &Abilities::width_max, "width_max", &CodecLimits::width_max, 128},
    {"height_max", &Abilities::height_max, "height_max", &CodecLimits::height_max, 96},
    {"frame_rate_max", &Abilities::frame_rate_max, "frame_rate_max", &CodecLimits::frame_rate_max,
     10},
    {"video_bit_depth_max", &Abilities::video_bit_depth_max, "bit_depth_max",
     &CodecLimits::bit_depth_max, 8},
    {"h264_level_max", &Abilities::h264_level_max, "level_max", &CodecLimits::level_max, 10}};

/// A general limit also replaces what the profile has inherited for single codecs.
void read_limits(TableReader& table, Abilities& abilities) {
  for (const auto& key : limit_keys) {
    table.read(key.general_key, abilities.*key.general, key.least);
    if (table.find(key.general_key, toml::node_type::integer) != nullptr) {
      for (auto& limits : abilities.codecs) {
        limits.*key.of_codec = 0;
      }
    }
  }
  table.each("codecs", [&abilities](TableReader& entry) {
    std::vector<std::string> names;
    CodecLimits limits;
    entry.read("codec", names);
    entry.require(!names.empty(), "codec", "is required, such as h264");
    entry.read("profiles", limits.profiles);
    for (const auto& key : limit_keys) {
      entry.read(key.codec_key, limits.*key.of_codec, key.least);
    }
    for (const auto& name : names) {
      limits.codec = name;
      std::erase_if(abilities.codecs, [&name](const auto& each) { return each.codec == name; });
      abilities.codecs.push_back(limits);
    }
  });
}

void read_abilities(TableReader& table, Abilities& abilities) {
  table.choose("audio_target", abilities.audio_target, audio_targets);
  table.read("audio_bit_depth_max", abilities.audio_bit_depth_max, 8);
  table.read("shows_hdr", abilities.shows_hdr);
  table.read("chooses_tracks", abilities.chooses_tracks);
  read_limits(table, abilities);
  for (const auto& named : media_kinds) {
    const auto kind = named.second;
    if (table.find(named.first, toml::node_type::array) != nullptr) {
      std::erase_if(abilities.formats, [kind](const auto& format) { return format.kind == kind; });
    }
    table.each(named.first, [&abilities, kind](TableReader& entry) {
      auto& format = abilities.formats.emplace_back();
      format.kind = kind;
      entry.read("mime", format.mimes);
      entry.require(std::all_of(format.mimes.begin(), format.mimes.end(), is_mime_type), "mime",
                    "must hold MIME types, such as audio/mpeg");
      std::ranges::transform(format.mimes, format.mimes.begin(), canonical_mime);
      entry.read("video_codec", format.video_codecs);
      entry.read("audio_codec", format.audio_codecs);
    });
  }
}

void read_quirks(TableReader& table, DeviceProfile& profile) {
  table.read("video_profile_names", profile.video_profile_names);
  table.read("offers_fallback", profile.offers_fallback);
  table.read("large_covers", profile.large_covers);
  table.read("cover_resource", profile.cover_resource);
  table.read("simple_dates", profile.simple_dates);
  table.read("ignores_sort", profile.ignores_sort);
  table.read("ignores_filter", profile.ignores_filter);
  table.read("dotted_titles", profile.dotted_titles);
  table.read("microsoft_description", profile.microsoft_description);
  table.read("samsung_extensions", profile.samsung_extensions);
  table.read("bookmarks_in_ms", profile.bookmarks_in_ms);
  table.read("reads_embedded_subtitles", profile.reads_embedded_subtitles);
  table.read("mpegts_profile", profile.mpegts_profile);
  table.require(is_plain_name(profile.mpegts_profile), "mpegts_profile",
                "must be a DLNA profile name");
  if (const auto* names = table.find("mime_names", toml::node_type::table)) {
    for (const auto& [ours, theirs] : *names->as_table()) {
      table.require(is_mime_type(ours.str()) && is_mime_type(theirs.value_or("")), "mime_names",
                    "must map MIME types to MIME types");
      profile.mime_names[canonical_mime(ascii_lower(ours.str()))] = theirs.value_or("");
    }
  }
}

/// Reads everything but what chooses the profile. `base` is null if the table has no `like`.
void read_settings(TableReader& table, const DeviceProfile* base, DeviceProfile& profile) {
  if (base != nullptr) {
    auto inherited = *base;
    inherited.name = profile.name;
    inherited.match = profile.match;
    inherited.addresses = profile.addresses;
    inherited.variant_of = profile.variant_of;
    inherited.models = profile.models;
    profile = std::move(inherited);
  }
  table.read("bitrate_max_kbps", profile.bitrate_max_kbps, 32);
  read_abilities(table, profile.abilities);
  read_quirks(table, profile);
}

void read_profile(TableReader& table, std::deque<DeviceProfile>& profiles, bool is_users) {
  std::string name;
  table.read("name", name);
  table.require(!name.empty() && is_plain_name(name), "name",
                "is required, and consists of up to 64 ASCII letters, digits, - and _");
  name = ascii_lower(name);
  std::map<std::string, DeviceProfile*> known;
  for (auto& each : profiles) {
    known[each.name] = &each;
  }
  auto& profile = known.contains(name) ? *known[name] : profiles.emplace_back();
  profile.name = name;
  const DeviceProfile* base = nullptr;
  table.choose("variant_of", base, known);
  profile.variant_of = base != nullptr ? base->name : profile.variant_of;
  table.choose("like", base, known);
  for (auto& each : profiles) {
    if (each.name == name || each.variant_of == name) {
      read_settings(table, base, each);
      each.is_users = is_users;
    }
  }
  table.read("models", profile.models);
  table.require(profile.models.empty() == profile.variant_of.empty(), "models",
                "and `variant_of` need each other");
  table.read("match", profile.match);
  table.read("addresses", profile.addresses);
  for (const auto& address : profile.addresses) {
    in_addr parsed{};
    table.require(::inet_pton(AF_INET, address.c_str(), &parsed) == 1, "addresses",
                  "must hold IPv4 addresses, such as 192.168.1.20");
  }
  // The first is the default.
  const bool is_new = !known.empty() && !known.contains(name) && profile.models.empty();
  table.require(!is_new || !profile.match.empty() || !profile.addresses.empty(), "match",
                "or `addresses` is required in a new profile, or no device would get it");
}

}  // namespace

Result<std::deque<DeviceProfile>> read_profiles(const std::filesystem::path& file) {
  std::deque<DeviceProfile> profiles;
  const auto add = [&profiles](const std::filesystem::path& path, const toml::table& table) {
    TableReader reader(path, table);
    reader.each("profile", [&profiles, is_users = !profiles.empty()](TableReader& entry) {
      read_profile(entry, profiles, is_users);
    });
    return reader.finish();
  };
  constexpr auto built_in = "profiles.toml";
  HEARTH_TRY(add(built_in, std::get<toml::table>(input::parse_toml(embedded_file(built_in)))));
  if (!file.empty()) {
    HEARTH_TRY_VALUE(table, read_toml_file(file, profile_file_bytes_max));
    HEARTH_TRY(add(file, table));
  }
  return profiles;
}

}  // namespace hearth::dlna
