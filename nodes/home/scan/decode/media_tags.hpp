#pragma once

#include "nodes/home/scan/probe_answer.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// The text tags of one file, under names that are the same for all formats.
class MediaTags final {
 public:
  /// `name` is that of the tag's format or FFmpeg's. `value` is UTF-8, or bytes in an unknown code
  /// page. Empty and repeated values are dropped, and so are technical tags.
  void add(std::string_view name, std::string_view value);
  [[nodiscard]] bool has(const std::string& name) const { return values_.contains(name); }
  void add_chapter(Chapter chapter);
  /// Takes from `weaker` the tags that are missing here.
  void fall_back_on(MediaTags weaker);
  /// As UTF-8. Timed lyrics win over plain ones.
  [[nodiscard]] std::string lyrics() &&;
  /// Removes the CUESHEET tag, and returns it in its own code page.
  [[nodiscard]] std::string take_cue_text() { return take("cuesheet"); }
  /// Sets the fields that come from tags. What has no field goes into the keywords.
  void fill(ProbeAnswer& answer) &&;

 private:
  void convert_code_page();
  std::string take(const std::string& name);
  std::string take_lyrics();
  bool add_vorbis_chapter(std::string_view name, std::string_view value);
  void set(const std::string& name, std::string value);
  std::string take_count(const std::string& name, const std::string& total_name);
  void settle_dates(ProbeAnswer& answer);
  void settle_loudness();
  void settle_series();
  void settle_works();
  void settle_camera();
  void settle_opinions(ProbeAnswer& answer);
  void take_chapters(ProbeAnswer& answer);

  std::map<std::string, std::vector<std::string>> values_;
  std::map<std::uint32_t, Chapter> chapters_;  ///< By their numbers in the file.
};

}  // namespace hearth::home
