#include "nodes/home/dlna/device_profile.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/profile_file.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fnmatch.h>
#include <iterator>
#include <utility>

namespace hearth::dlna {

namespace {

constexpr std::size_t derived_profiles_max = 64;
constexpr std::size_t model_text_bytes_max = 512;

/// Our MIME type, and another name that renderers have for it.
constexpr std::pair<const char*, const char*> mime_synonyms[] = {
    {"audio/flac", "audio/x-flac"},       {"audio/wav", "audio/x-wav"},
    {"audio/aiff", "audio/x-aiff"},       {"audio/mp4", "audio/x-m4a"},
    {"audio/mp4", "audio/m4a"},           {"audio/mpeg", "audio/mp3"},
    {"audio/aac", "audio/vnd.dlna.adts"}, {"audio/ogg", "application/ogg"},
    {"audio/ogg", "audio/x-ogg"},         {"video/x-matroska", "video/x-mkv"},
    {"video/x-msvideo", "video/avi"},     {"video/mp2t", "video/vnd.dlna.mpeg-tts"},
    {"video/mp2t", "video/mpeg"},         {"video/x-msvideo", "video/msvideo"},
    {"audio/wav", "audio/wave"},          {"video/mp4", "video/quicktime"}};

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

/// Adds our names for the types in `mimes`, and makes the profile use the renderer's.
void adopt_names(std::set<std::string>& mimes, DeviceProfile& profile) {
  std::erase_if(profile.mime_names,
                [&mimes](const auto& name) { return !mimes.contains(ascii_lower(name.second)); });
  for (const auto& [ours, theirs] : profile.mime_names) {
    mimes.insert(ours);
  }
  for (const auto& [ours, theirs] : mime_synonyms) {
    if (mimes.contains(theirs) && mimes.insert(ours).second) {
      profile.mime_names[ours] = theirs;
    }
  }
}

/// Keeps of a kind's formats the MIME types in `listed`, and adds the others in `listed`. A film in
/// such a container may have any codec that the device decodes in another.
void keep_listed(home::ItemKind kind, const std::vector<std::string>& listed,
                 std::vector<media::PlayableFormat>& formats) {
  media::PlayableFormat added{kind, listed};
  for (auto& format : formats) {
    if (format.kind != kind) {
      continue;
    }
    std::erase_if(format.mimes, [&added, &listed](const auto& mime) {
      std::erase(added.mimes, mime);
      return std::ranges::count(listed, mime) == 0;
    });
    if (kind == home::ItemKind::video) {
      std::ranges::copy(format.video_codecs, std::back_inserter(added.video_codecs));
      std::ranges::copy(format.audio_codecs, std::back_inserter(added.audio_codecs));
    }
  }
  formats.push_back(std::move(added));
  std::erase_if(formats,
                [kind](const auto& each) { return each.kind == kind && each.mimes.empty(); });
}

void restrict_to(std::set<std::string> mimes, DeviceProfile& profile) {
  adopt_names(mimes, profile);
  auto& target = profile.abilities.audio_target;
  if (target == home::RenditionFormat::flac && !mimes.contains("audio/flac")) {
    target = home::RenditionFormat::mp3;
  }
  if (!mimes.contains("audio/mpeg") && mimes.contains("audio/l16")) {
    target = home::RenditionFormat::lpcm;
  }
  for (const auto& [name, kind] : media_kinds) {
    std::vector<std::string> listed;
    std::ranges::copy_if(mimes, std::back_inserter(listed),
                         [prefix = name](const auto& mime) { return mime.starts_with(prefix); });
    if (listed.empty()) {
      profile.missing_kinds.insert(kind);
    } else if (!mimes.contains(fmt::format("{}/*", name))) {
      keep_listed(kind, listed, profile.abilities.formats);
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
  HEARTH_TRY_VALUE(profiles, read_profiles(file));
  DeviceProfiles loaded;
  loaded.profiles_ = std::move(profiles);
  return loaded;
}

const DeviceProfile& DeviceProfiles::of_request(const http::Request& request) const {
  std::string text;
  for (const auto* name :
       {"user-agent", "x-av-client-info", "friendlyname.dlna.org", "dlnadevicename.lge.com"}) {
    text += request.fields.find(name).value_or("");
    text += '\n';
  }
  // Kodi's browser names only its UPnP library, but asks for properties of its own.
  if (request.body.find("xbmc:") != std::string::npos) {
    text += "XBMC";
  }
  return matching(request.peer, text);
}

const DeviceProfile& DeviceProfiles::of_renderer(const std::string& address,
                                                 std::string_view description,
                                                 std::string_view sink) {
  const auto& matched = matching(address, description);
  auto mimes = mimes_in_sink(sink);
  const bool is_default = &matched == &profiles_.front();
  if ((matched.is_users && !is_default) || mimes.empty() || mimes.contains("*") ||
      mimes.contains("*/*")) {
    return matched;
  }
  const auto name = hash_text(concatenate(matched.name, " ", sink)).substr(0, 16);
  if (named(name).name != name && derived_count_ < derived_profiles_max) {
    ++derived_count_;
    auto& derived = profiles_.emplace_back(matched);
    derived.name = name;
    derived.match.clear();
    derived.addresses.clear();
    derived.models.clear();
    if (is_default) {
      derived.abilities.formats.clear();
    }
    derived.offers_fallback = false;
    restrict_to(std::move(mimes), derived);
  }
  return named(name).name == name ? named(name) : matched;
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
      best = &profile;
      break;
    }
    if (std::any_of(profile.match.begin(), profile.match.end(), occurs)) {
      best = &profile;
    }
  }
  const auto is_model = [start = lower.substr(0, model_text_bytes_max)](const auto& pattern) {
    return ::fnmatch(concatenate("*", pattern, "*").c_str(), start.c_str(), 0) == 0;
  };
  const auto variant = std::find_if(profiles_.rbegin(), profiles_.rend(), [&](const auto& each) {
    return each.variant_of == best->name && std::ranges::any_of(each.models, is_model);
  });
  return variant == profiles_.rend() ? *best : *variant;
}

}  // namespace hearth::dlna
