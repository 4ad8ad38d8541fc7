#include "nodes/home/scan/decode/playlist_text.hpp"

#include "actors/library/marks/smart_rules.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <map>
#include <utility>

namespace hearth::home {

namespace {

/// Returns `text` unchanged if a percent sign in it starts no escape.
std::string url_path(std::string_view text) {
  const auto bytes = percent_decoded(text);
  return bytes ? display_name(*bytes) : std::string(text);
}

bool is_binary_byte(char c) {
  return static_cast<unsigned char>(c) < ' ' && c != '\t';
}

std::string normal_location(std::string_view entry) {
  if (entry.size() > 1 && entry.front() == '"' && entry.back() == '"') {
    entry = entry.substr(1, entry.size() - 2);
  }
  std::string path(entry);
  std::ranges::replace(path, '\\', '/');
  const auto scheme = ascii_lower(entry.substr(0, entry.find(':') + 1));
  if (is_one_of(scheme, "file: smb: nfs:") && path[scheme.size()] == '/') {
    path.erase(0, scheme.size());
    if (path.starts_with("//")) {
      path.erase(0, path.find('/', 2));
    }
    path = url_path(path);
  } else if (scheme.size() > 2 && entry.substr(scheme.size()).starts_with("//")) {
    return {};
  } else if (std::ranges::all_of(entry, [](char c) { return c > ' ' && c <= '~' && c != '\\'; })) {
    path = url_path(path);  // VLC writes relative entries as URLs.
  }
  if (const auto drive = path.find(":/"); drive == (path.starts_with('/') ? 2U : 1U)) {
    path.erase(0, drive + 1);
  }
  return std::filesystem::path(path).lexically_normal().string();
}

}  // namespace

ProbeAnswer parse_smart_playlist(std::string_view content) {
  ProbeAnswer answer;
  if (content.size() > smart_file_bytes_max) {
    return answer;
  }
  if (const auto file = read_smart_file(decode_name_list(content))) {
    const auto& json = file.value().json;
    answer.readable = true;
    answer.title = file.value().name;
    for (std::size_t at = 0; at < json.size(); at += limits::path_bytes_max) {
      answer.playlist.push_back(json.substr(at, limits::path_bytes_max));
    }
  }
  return answer;
}

ProbeAnswer parse_playlist(std::string_view content) {
  const auto text = decode_name_list(content);
  auto rest = ascii_trim(text);
  if (rest.find("#EXT-X-TARGETDURATION") != std::string_view::npos ||
      rest.find("#EXT-X-STREAM-INF") != std::string_view::npos) {
    return {};
  }
  ProbeAnswer answer;
  answer.readable = true;
  std::multimap<std::uint32_t, std::string> entries;  // By their number in a PLS file.
  std::size_t bytes = 0;
  std::size_t damaged = 0;
  bool is_pls = false;
  while (!rest.empty() && entries.size() < playlist_items_max && bytes <= playlist_bytes_max) {
    auto line = ascii_trim(take_field(rest, "\r\n"));
    if (std::ranges::any_of(line, is_binary_byte)) {
      ++damaged;
      continue;
    }
    const auto start = ascii_lower(line.substr(0, 11));
    if (!is_pls && (start == "[playlist]" || start.starts_with("file1="))) {
      is_pls = true;
      entries.clear();
    }
    if (start.starts_with("#playlist:")) {
      answer.title = ascii_trim(line.substr(10));
    }
    if (line.starts_with('#') || (is_pls && !start.starts_with("file"))) {
      continue;
    }
    const auto number = is_pls ? leading_number(take_field(line, "=").substr(4)) : 0;
    auto location = line.size() <= limits::path_bytes_max ? normal_location(ascii_trim(line)) : "";
    bytes += location.size();
    if (!location.empty() && bytes <= playlist_bytes_max) {
      entries.emplace(number, std::move(location));
    }
  }
  if (damaged > entries.size()) {
    return {};  // It is no text at all.
  }
  for (auto& entry : entries) {
    answer.playlist.push_back(std::move(entry.second));
  }
  return answer;
}

}  // namespace hearth::home
