#include "nodes/home/scan/decode/subtitle_converter.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/decode/av_input.hpp"
#include "nodes/home/scan/decode/closed_captions.hpp"
#include "nodes/home/scan/decode/prose_text.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <libxml/HTMLparser.h>
#include <libxml/chvalid.h>
#include <libxml/parserInternals.h>
#include <optional>
#include <span>
#include <utility>

namespace hearth::home {

namespace {

struct DecodedCues {
  std::vector<Cue> cues = {};
  std::optional<std::string> ass_head = {};
};

/// The character that a name such as "amp", "#233" or "#xE9" stands for, or zero.
std::uint32_t character_named(const std::string& name) {
  if (!name.starts_with('#')) {
    const auto* entity = htmlEntityLookup(reinterpret_cast<const xmlChar*>(name.c_str()));
    return entity != nullptr ? entity->value : 0;
  }
  const bool is_hex = ascii_lower(name).starts_with("#x");
  const auto* end = name.data() + name.size();
  std::uint32_t code = 0;
  const auto read = std::from_chars(name.data() + (is_hex ? 2 : 1), end, code, is_hex ? 16 : 10);
  return read.ptr == end && xmlIsCharQ(code) ? code : 0;
}

std::string without_entities(std::string_view event) {
  constexpr std::size_t entity_bytes_max = 10;
  std::string text;
  while (!event.empty()) {
    const auto end =
        event[0] == '&' ? event.substr(0, entity_bytes_max).find(';') : std::string_view::npos;
    const auto code =
        end == std::string_view::npos ? 0 : character_named(std::string(event.substr(1, end - 1)));
    if (code == 0) {
      text += event[0];
      event.remove_prefix(1);
      continue;
    }
    std::array<xmlChar, 4> utf8{};
    text.append(code == '{' || code == '}' ? "\\" : "")
        .append(utf8.begin(),
                utf8.begin() + xmlCopyCharMultiByte(utf8.data(), static_cast<int>(code)));
    event.remove_prefix(end + 1);
  }
  return text;
}

DecodedCues decode_cues(const ByteSource& source, const char* demuxer, std::uint32_t index) {
  constexpr std::int64_t open_cue_ms = 5000;
  AvInput input(source, demuxer);
  if (input.get() == nullptr || index >= input.get()->nb_streams ||
      !is_text_subtitle(*input.get()->streams[index])) {
    return {};
  }
  // Players count a film's time from its earliest stream.
  std::int64_t zero_ms = 0;
  if (input.first_stream(AVMEDIA_TYPE_VIDEO) != nullptr &&
      avformat_find_stream_info(input.get(), nullptr) >= 0) {
    zero_ms = std::max<std::int64_t>(input.get()->start_time, 0) / 1000;
  }
  const auto& stream = *input.get()->streams[index];
  const auto decoder = open_decoder(codec_of(stream), &stream);
  const auto to_ms = [&stream](std::int64_t time) {
    return std::clamp<std::int64_t>(av_rescale_q(time, stream.time_base, {1, 1000}), INT32_MIN,
                                    INT32_MAX);
  };
  // FFmpeg reads the tags of these formats as HTML, but not their entities.
  const bool keeps_entities = is_one_of(avcodec_get_name(codec_of(stream)), "subrip srt sami");
  input.select(stream);
  std::vector<Cue> cues;
  while (auto* packet = decoder ? input.next_packet(stream) : nullptr) {
    AVSubtitle subtitle{};
    int got = 0;
    avcodec_decode_subtitle2(decoder.get(), &subtitle, &got, packet);
    const auto start_ms = to_ms(packet->pts) - zero_ms;
    const auto end_ms = start_ms + (packet->duration > 0 ? to_ms(packet->duration) : open_cue_ms);
    for (const auto* part : std::span(subtitle.rects, subtitle.num_rects)) {
      const std::string event = part->ass != nullptr ? part->ass : "";
      cues.push_back({start_ms, end_ms, keeps_entities ? without_entities(event) : event});
    }
    avsubtitle_free(&subtitle);
  }
  if (input.get()->pb->error == AVERROR(EIO)) {
    cues.clear();  // Half of a track must not pass for the whole.
  }
  const auto& codec = *stream.codecpar;
  if (codec.codec_id != AV_CODEC_ID_ASS && codec.codec_id != AV_CODEC_ID_SSA) {
    return {std::move(cues)};
  }
  return {std::move(cues),
          std::string(codec.extradata, codec.extradata + std::max(codec.extradata_size, 0))};
}

/// A cue needs a tag or a line with a time, which has both digits and other characters.
std::size_t most_cues_in(std::string_view text) {
  constexpr std::string_view digits = "0123456789";
  auto cues = static_cast<std::size_t>(std::ranges::count(text, '<'));
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    const bool may_have_time = line.find_first_of(digits) != std::string_view::npos &&
                               line.find_first_not_of(digits) != std::string_view::npos;
    cues += may_have_time ? 1U : 0U;
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return cues;
}

std::string subtitle_file_text(const ByteSource& file) {
  const bool is_vobsub = number_at(file.read(0, 4), 0, 4) == 0x1BA;
  if (is_vobsub || file.size() > art_bytes_max) {
    return {};
  }
  std::string text(ascii_trim(decode_prose(file.read(0, art_bytes_max))));
  if (text.find('\n') == std::string::npos) {
    std::ranges::replace(text, '\r', '\n');
  }
  std::erase(text, '\r');
  std::erase(text, '\0');
  // FFmpeg holds all cues at once, in about 500 bytes each.
  constexpr std::size_t cues_max = 400'000;
  if (most_cues_in(text) > cues_max) {
    return {};
  }
  return text + '\n';
}

DecodedCues cues_in_text(std::string_view text) {
  // FFmpeg does not recognise a file that is very short or starts with a remark.
  for (const auto* demuxer :
       {static_cast<const char*>(nullptr), "srt", "ass", "microdvd", "sami"}) {
    if (auto found = decode_cues(ByteSource(text), demuxer, 0); !found.cues.empty()) {
      return found;
    }
  }
  return {};
}

}  // namespace

Bytes convert_subtitles(const ByteSource& file, const MediaType& type, std::uint32_t stream,
                        CueFormat format, std::uint32_t frame_rate_mhz) {
  const bool is_external = type.prober == Prober::subtitle;
  auto text = is_external ? subtitle_file_text(file) : "";
  // MicroDVD states its rate as a cue at frame 1. FFmpeg lets the file's own override this one.
  if (const auto end = text.find_first_not_of("0123456789", 1);
      frame_rate_mhz > 3000 && frame_rate_mhz < 100'000 && text.starts_with('{') &&
      text.compare(end, 2, "}{") == 0) {
    text.insert(0, "{1}{1}" + std::to_string(frame_rate_mhz / 1000.0) + '\n');
  }
  if (format != CueFormat::webvtt || !text.starts_with("WEBVTT")) {  // That keeps its layout.
    auto [cues, ass_head] = is_external ? cues_in_text(text) : decode_cues(file, nullptr, stream);
    if (cues.empty() && !is_external) {
      cues = decode_captions(file, stream);
    }
    text = cues.empty() ? "" : decode_prose(write_cues(std::move(cues), format, ass_head));
  }
  return {text.begin(), text.end()};
}

}  // namespace hearth::home
