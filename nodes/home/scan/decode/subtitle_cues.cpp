#include "nodes/home/scan/decode/subtitle_cues.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::home {

namespace {

/// Builds the text of one cue: it has no empty line, and its markup is properly nested.
class CueText {
 public:
  explicit CueText(CueFormat format) : escapes_(format == CueFormat::webvtt) {}

  void apply_overrides(std::string_view block) {
    while (!block.empty()) {
      const auto code = take_field(block, "\\");
      if (code.starts_with('r')) {
        wanted_.clear();
      } else if (is_one_of(code, "i i0 i1 b b0 b1 u u0 u1")) {
        std::erase(wanted_, code[0]);
        wanted_.append(code.ends_with('1') ? 1 : 0, code[0]);
      } else if (code.size() == 2 && code[0] == 'p') {
        is_drawing_ = code[1] != '0';
      }
    }
  }

  void add(char c) {
    if (is_drawing_) {
      return;
    }
    if (static_cast<std::uint8_t>(c) <= ' ') {
      gap_ = c == '\n' || gap_ == "\n" ? "\n" : " ";
      return;
    }
    close_unwanted();
    text_ += text_.empty() ? "" : gap_;
    gap_ = "";
    for (const char style : wanted_.substr(open_.size())) {
      text_ += {'<', style, '>'};
    }
    open_ = wanted_;
    if (escapes_ && (c == '<' || c == '>' || c == '&')) {
      text_ += markup_escaped({&c, 1});
    } else {
      text_ += c;
    }
  }

  std::string finish() {
    wanted_.clear();
    close_unwanted();
    return std::move(text_);
  }

 private:
  void close_unwanted() {
    for (; !wanted_.starts_with(open_); open_.pop_back()) {
      text_ += {'<', '/', open_.back(), '>'};
    }
  }

  bool escapes_;
  bool is_drawing_ = false;
  std::string text_;
  std::string_view gap_;  ///< The white space before the next character.
  std::string open_;      ///< The letters of the open tags, outermost first.
  std::string wanted_;
};

std::string cue_text(std::string_view event, CueFormat format) {
  constexpr int fields_before_text = 8;
  for (int i = 0; i < fields_before_text; ++i) {
    take_field(event, ",");
  }
  CueText text(format);
  while (!event.empty()) {
    if (event.starts_with("{\\")) {
      text.apply_overrides(take_field(event, "}"));
    } else if (event[0] == '\\' && is_one_of(event.substr(1, 1), "N n h { }")) {
      text.add(event[1] == 'N' ? '\n' : (event[1] == 'n' || event[1] == 'h' ? ' ' : event[1]));
      event.remove_prefix(2);
    } else {
      text.add(event[0]);
      event.remove_prefix(1);
    }
  }
  return text.finish();
}

std::string cue_time(std::int64_t ms, CueFormat format) {
  return fmt::format("{:02}:{:02}:{:02}{}{:03}", ms / 3'600'000, ms / 60'000 % 60, ms / 1000 % 60,
                     format == CueFormat::srt ? ',' : '.', ms % 1000);
}

}  // namespace

std::string write_cues(std::vector<Cue> cues, CueFormat format) {
  std::ranges::stable_sort(cues, {}, &Cue::start_ms);
  std::string file = format == CueFormat::webvtt ? "WEBVTT\n\n" : "";
  int number = 0;
  for (const auto& cue : cues) {
    const auto text = cue_text(cue.event, format);
    const auto start_ms = std::max<std::int64_t>(cue.start_ms, 0);
    if (text.empty() || cue.end_ms <= start_ms) {
      continue;
    }
    if (format == CueFormat::srt) {
      file += fmt::format("{}\n", ++number);
    }
    file += fmt::format("{} --> {}\n{}\n\n", cue_time(start_ms, format),
                        cue_time(cue.end_ms, format), text);
  }
  return file;
}

}  // namespace hearth::home
