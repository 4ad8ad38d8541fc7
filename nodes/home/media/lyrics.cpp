#include "nodes/home/media/lyrics.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/media/whole_fetch.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

namespace hearth::media {

namespace {

constexpr std::size_t lyrics_text_bytes_max = std::size_t{1} << 20U;
constexpr std::size_t lyric_lines_max = 10'000;

/// Reads "mm:ss", "mm:ss.fff", "mm:ss:ff" and "hh:mm:ss.fff".
std::optional<std::uint64_t> lrc_time_ms(std::string_view text) {
  const auto colons = std::ranges::count(text, ':');
  if (colons == 0 || colons > 2 || text.size() > 20) {
    return std::nullopt;
  }
  auto point = text.find_first_of(".,");
  point = point == std::string_view::npos && colons == 2 ? text.rfind(':') : point;
  std::uint64_t ms = 0;
  std::uint64_t unit = 100;
  for (const char digit : point == std::string_view::npos ? "" : text.substr(point + 1)) {
    if (digit < '0' || digit > '9') {
      return std::nullopt;
    }
    ms += static_cast<std::uint64_t>(digit - '0') * std::exchange(unit, unit / 10);
  }
  text = text.substr(0, point);
  for (std::uint64_t seconds = 0;;) {
    const auto field = text.substr(0, text.find(':'));
    std::uint16_t number = 0;
    const auto read = std::from_chars(field.data(), field.data() + field.size(), number);
    if (read.ec != std::errc() || read.ptr != field.data() + field.size()) {
      return std::nullopt;
    }
    seconds = seconds * 60 + number;
    if (field.size() == text.size()) {
      return seconds * 1000 + ms;
    }
    text.remove_prefix(field.size() + 1);
  }
}

/// Drops the times of enhanced LRC, as in "<00:01.20>Rain <00:01.80>falls".
std::string without_word_times(std::string_view line) {
  std::string text;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const auto length = line[at] == '<' || line[at] == '['
                            ? line.substr(at + 1, 21).find(line[at] == '<' ? '>' : ']')
                            : std::string_view::npos;
    if (length != std::string_view::npos && lrc_time_ms(line.substr(at + 1, length))) {
      at += length + 1;
    } else if (const char c = static_cast<unsigned char>(line[at]) < ' ' ? ' ' : line[at];
               c != ' ' || !text.ends_with(' ')) {
      text += c;
    }
  }
  return std::string(trim(text, " \t"));
}

/// LrcReader collects the timed and the other lines of one text.
class LrcReader {
 public:
  void read(std::string_view line) {
    line = trim(line, " \t");
    bool has_header = false;
    while (read_header(line)) {
      has_header = true;
    }
    // What follows a header is its author's remark, unless it is timed.
    if (has_header && !line.starts_with('[')) {
      return;
    }
    std::vector<std::uint64_t> starts;
    while (line.starts_with('[')) {
      const auto end = line.find(']');
      const auto start =
          end == std::string_view::npos ? std::nullopt : lrc_time_ms(line.substr(1, end - 1));
      if (!start) {
        break;
      }
      starts.push_back(*start);
      line = trim(line.substr(end + 1), " \t");
    }
    const auto text = without_word_times(line);
    if (starts.empty()) {
      add(false, {0, text});
    }
    for (const auto start : starts) {
      add(true, {start, text});
    }
  }

  /// Taggers put "[00:00.00]" before plain text, and titles above timed text.
  Lyrics finish() {
    const auto has_text = [](const LyricLine& line) { return !line.text.empty(); };
    const auto timed = std::ranges::count_if(timed_, has_text);
    const bool is_timed =
        std::ranges::any_of(timed_, [](const LyricLine& line) { return line.start_ms != 0; }) &&
        timed != 0 && 4 * timed >= std::ranges::count_if(all_, has_text);
    auto lines = std::move(is_timed ? timed_ : all_);
    for (auto& line : lines) {
      const auto shifted = static_cast<std::int64_t>(line.start_ms) - offset_ms_;
      line.start_ms = is_timed ? static_cast<std::uint64_t>(std::max<std::int64_t>(shifted, 0)) : 0;
    }
    std::ranges::stable_sort(lines, {}, &LyricLine::start_ms);
    lines.erase(lines.begin(), std::ranges::find_if(lines, has_text));
    while (!is_timed && !lines.empty() && !has_text(lines.back())) {
      lines.pop_back();
    }
    return {is_timed, std::move(language_), std::move(lines)};
  }

 private:
  /// A line may have thousands of times, so the bytes are counted too.
  void add(bool is_timed, LyricLine line) {
    bytes_ += line.text.size();
    if (all_.size() < lyric_lines_max && bytes_ <= lyrics_text_bytes_max) {
      if (is_timed) {
        timed_.push_back(line);
      }
      all_.push_back(std::move(line));
    }
  }

  /// Takes a header from the start of `line`. Others, such as "[Chorus: Ann]", are text.
  bool read_header(std::string_view& line) {
    constexpr std::string_view names =
        " ar al ti au by re ve id la lang language length offset tool hash sign total qq # ";
    const auto end = line.starts_with('[') ? line.find(']') : std::string_view::npos;
    const auto colon = end == std::string_view::npos ? end : line.substr(0, end).find(':');
    if (colon == std::string_view::npos) {
      return false;
    }
    const auto name = ascii_lower(trim(line.substr(1, colon - 1), " \t"));
    if (names.find(" " + name + " ") == std::string_view::npos) {
      return false;
    }
    auto value = trim(line.substr(colon + 1, end - colon - 1), " \t");
    if (name == "offset") {
      value.remove_prefix(value.starts_with('+') ? 1 : 0);
      std::from_chars(value.data(), value.data() + value.size(), offset_ms_);
    } else if ((name == "la" || name == "lang" || name == "language") &&
               value.size() <= home::language_bytes_max) {
      language_ = without_word_times(value);
    }
    line = trim(line.substr(end + 1), " \t");
    return true;
  }

  std::vector<LyricLine> timed_;
  std::vector<LyricLine> all_;
  std::size_t bytes_ = 0;
  std::int32_t offset_ms_ = 0;  ///< A positive one makes the lines come earlier.
  std::string language_;
};

}  // namespace

Lyrics parse_lyrics(std::string_view text) {
  LrcReader reader;
  text = is_utf8(text) ? text : "";
  text.remove_prefix(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
  while (!text.empty()) {
    const auto line = text.substr(0, text.find_first_of("\r\n"));
    reader.read(line);
    text.remove_prefix(line.size());
    text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(text.size(), 1));
  }
  return reader.finish();
}

Task<Lyrics> fetch_lyrics(Library library, ItemId track) {
  Fetch fetch{library.home(), track, home::StreamPart::media, {}};
  fetch.rendition.format = home::RenditionFormat::lyrics;
  const auto text = co_await fetch_whole(library.source(), fetch).result();
  if (!text && text.error().code == ErrorCode::not_convertible) {
    co_return Lyrics{};
  }
  co_return parse_lyrics(co_await text);
}

}  // namespace hearth::media
