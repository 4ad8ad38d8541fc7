#pragma once

#include "nodes/home/scan/probe_answer.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The text tags of one file, under names that are the same for all formats.
class MediaTags final {
 public:
  /// `name` is TagLib's or FFmpeg's. `value` is UTF-8, or bytes in an unknown code page.
  /// Empty and repeated values are dropped, and so are technical tags.
  void add(std::string_view name, std::string_view value);
  [[nodiscard]] bool has(const std::string& name) const { return values_.contains(name); }
  /// Takes from `weaker` the tags that are missing here.
  void fall_back_on(MediaTags weaker) { values_.merge(weaker.values_); }
  /// Sets the fields that come from tags. What has no field goes into the keywords.
  void fill(ProbeAnswer& answer) &&;

 private:
  void convert_code_page();
  std::string take(const std::string& name);

  std::map<std::string, std::vector<std::string>> values_;
};

}  // namespace hearth::home
