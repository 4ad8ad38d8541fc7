#include "nodes/home/dlna/device_profile.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/profile_file.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::dlna {

namespace {

constexpr std::size_t derived_profiles_max = 64;

/// Our MIME type, and another name that renderers have for it.
constexpr std::pair<const char*, const char*> mime_synonyms[] = {
    {"audio/flac", "audio/x-flac"},       {"audio/wav", "audio/x-wav"},
    {"audio/aiff", "audio/x-aiff"},       {"audio/mp4", "audio/x-m4a"},
    {"audio/mp4", "audio/m4a"},           {"audio/mpeg", "audio/mp3"},
    {"audio/aac", "audio/vnd.dlna.adts"}, {"audio/ogg", "application/ogg"},
    {"audio/ogg", "audio/x-ogg"},         {"video/x-matroska", "video/x-mkv"},
    {"video/x-msvideo", "video/avi"},     {"video/mp2t", "video/mpeg"},
    {"video/mp4", "video/quicktime"}};

std::set<std::string> mimes_in_sink(std::string_view sink) {
  std::set<std::string> mimes;
  for (const auto entry : http::list_elements(sink)) {
    const auto fields = split(entry, ':');
    if (fields.size() >= 4 && (fields[0] == "http-get" || fields[0] == "*")) {
      mimes.insert(ascii_lower(split(fields[2], ';').front()));
    }
  }
  return mimes;
}

void restrict_to(std::set<std::string> mimes, DeviceProfile& profile) {
  for (const auto& [ours, theirs] : mime_synonyms) {
    if (mimes.contains(theirs) && mimes.insert(ours).second) {
      profile.mime_names[ours] = theirs;
    }
  }
  if (!mimes.contains("audio/mpeg") && mimes.contains("audio/l16")) {
    profile.abilities.audio_target = home::RenditionFormat::lpcm;
  }
  profile.abilities.formats.clear();
  for (const auto& [name, kind] : media_kinds) {
    media::PlayableFormat format{kind};
    for (const auto& mime : mimes) {
      if (mime.starts_with(name)) {
        format.mimes.push_back(mime);
      }
    }
    if (format.mimes.empty()) {
      profile.missing_kinds.insert(kind);
    } else if (!mimes.contains(fmt::format("{}/*", name))) {
      profile.abilities.formats.push_back(std::move(format));
    }
  }
}

}  // namespace

std::string canonical_mime(const std::string& mime) {
  // These two are also formats of their own.
  if (mime == "video/mpeg" || mime == "video/quicktime") {
    return mime;
  }
  for (const auto& [ours, theirs] : mime_synonyms) {
    if (mime == theirs) {
      return ours;
    }
  }
  return mime;
}

Result<DeviceProfiles> DeviceProfiles::load(const std::filesystem::path& file) {
  auto profiles = read_profiles(file);
  if (!profiles) {
    return profiles.error();
  }
  DeviceProfiles loaded;
  loaded.profiles_ = std::move(profiles.value());
  return loaded;
}

const DeviceProfile& DeviceProfiles::of_request(const http::Request& request) const {
  std::string text;
  for (const auto* name : {"user-agent", "x-av-client-info", "friendlyname.dlna.org"}) {
    text += request.fields.find(name).value_or("");
    text += '\n';
  }
  return matching(request.peer, text);
}

const DeviceProfile& DeviceProfiles::of_renderer(const std::string& address,
                                                 std::string_view description,
                                                 std::string_view sink) {
  const auto& matched = matching(address, description);
  auto mimes = mimes_in_sink(sink);
  if (&matched != &profiles_.front() || mimes.empty() || mimes.contains("*") ||
      mimes.contains("*/*")) {
    return matched;
  }
  const auto name = hash_text(sink).substr(0, 16);
  if (named(name).name != name && derived_count_ < derived_profiles_max) {
    ++derived_count_;
    auto& derived = profiles_.emplace_back(matched);
    derived.name = name;
    derived.match.clear();
    derived.addresses.clear();
    derived.offers_fallback = false;
    restrict_to(std::move(mimes), derived);
  }
  return named(name);
}

const DeviceProfile& DeviceProfiles::named(std::string_view name) const {
  const auto found = std::find_if(profiles_.begin(), profiles_.end(),
                                  [name](const auto& each) { return each.name == name; });
  return found == profiles_.end() ? profiles_.front() : *found;
}

const DeviceProfile& DeviceProfiles::matching(const std::string& address,
                                              std::string_view text) const {
  const auto lower = ascii_lower(text);
  const auto occurs = [&lower](const auto& part) { return lower.find(part) != std::string::npos; };
  const auto* best = &profiles_.front();
  for (const auto& profile : profiles_) {
    if (std::count(profile.addresses.begin(), profile.addresses.end(), address) != 0) {
      return profile;
    }
    if (std::any_of(profile.match.begin(), profile.match.end(), occurs)) {
      best = &profile;
    }
  }
  return *best;
}

}  // namespace hearth::dlna
