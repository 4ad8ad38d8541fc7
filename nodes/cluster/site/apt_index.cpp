#include "nodes/cluster/site/apt_index.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/store/object_store.hpp"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <optional>

namespace hearth::site {
namespace {

/// Removes the text up to `separator` from `rest`, and returns it.
std::string_view take_until(std::string_view& rest, std::string_view separator) {
  const auto end = std::min(rest.find(separator), rest.size());
  const auto taken = rest.substr(0, end);
  rest.remove_prefix(std::min(end + separator.size(), rest.size()));
  return taken;
}

bool is_plain_word(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    const char lower = ascii_lower(c);
    return http::is_digit(c) || (lower >= 'a' && lower <= 'z') ||
           std::string_view(".+-_~:/").find(c) != std::string_view::npos;
  });
}

std::optional<IndexedFile> indexed_file(std::string_view sha256, std::string_view size,
                                        std::string_view path) {
  constexpr std::size_t sha256_digits = 64;
  IndexedFile file{std::string(path), 0, std::string(sha256)};
  const bool is_good =
      http::all_digits(size) &&
      std::from_chars(size.data(), size.data() + size.size(), file.bytes).ec == std::errc{} &&
      file.bytes <= package_bytes_max && sha256.size() == sha256_digits &&
      sha256.find_first_not_of("0123456789abcdef") == std::string_view::npos &&
      is_plain_word(path) && store::check_key(path).ok();
  return is_good ? std::optional(file) : std::nullopt;
}

std::string_view field_of(std::string_view stanza, std::string_view name) {
  while (!stanza.empty()) {
    auto line = take_until(stanza, "\n");
    if (take_until(line, ":") == name) {
      return http::trimmed(line);
    }
  }
  return {};
}

}  // namespace

Result<std::vector<IndexedFile>> parse_release(std::string_view text) {
  std::vector<IndexedFile> files;
  take_until(text, "\nSHA256:\n");
  while (text.starts_with(' ')) {
    auto line = http::trimmed(take_until(text, "\n"));
    const auto sha256 = take_until(line, " ");
    line = http::trimmed(line);
    const auto size = take_until(line, " ");
    const auto file = indexed_file(sha256, size, line);
    if (!file || file->bytes > index_bytes_max) {
      return Error{ErrorCode::message_malformed, "the Release file has a malformed checksum line"};
    }
    files.push_back(*file);
  }
  if (files.empty()) {
    return Error{ErrorCode::message_malformed, "the Release file has no SHA256 list"};
  }
  return files;
}

Result<std::vector<Package>> parse_packages(std::string_view text) {
  std::vector<Package> packages;
  while (text.find_first_not_of('\n') != std::string_view::npos) {
    auto stanza = take_until(text, "\n\n");
    stanza = stanza.substr(0, stanza.find_last_not_of('\n') + 1);
    const auto name = field_of(stanza, "Package");
    const auto version = field_of(stanza, "Version");
    const auto architecture = field_of(stanza, "Architecture");
    const auto file = indexed_file(field_of(stanza, "SHA256"), field_of(stanza, "Size"),
                                   field_of(stanza, "Filename"));
    if (!file || !is_plain_word(name) || !is_plain_word(version) || !is_plain_word(architecture)) {
      return Error{ErrorCode::message_malformed,
                   "a package lacks a valid name, version, architecture, size or checksum"};
    }
    packages.push_back({std::string(name), std::string(version), std::string(architecture), *file,
                        std::string(stanza)});
  }
  return packages;
}

const Package* newest_hearth(const std::vector<Package>& packages, std::string_view architecture) {
  const Package* newest = nullptr;
  for (const auto& each : packages) {
    if (each.name == "hearth" && each.architecture == architecture &&
        (newest == nullptr || ::strverscmp(each.version.c_str(), newest->version.c_str()) > 0)) {
      newest = &each;
    }
  }
  return newest;
}

}  // namespace hearth::site
