#include "nodes/home/scan/decode/camera_clocks.hpp"

#include "nodes/home/scan/decode/byte_source.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <fmt/format.h>

namespace hearth::home {

namespace {

using namespace std::string_view_literals;

/// The end of the SEI message's UUID, and the name that follows it.
constexpr auto avchd_log_mark = "\x20\x0c\x9a\x66MDPM"sv;

/// AVCHD and DV both log in packs of a tag and four bytes. Returns the bytes of the first with
/// `tag`.
std::string_view camera_pack(std::string_view packs, char tag) {
  constexpr std::size_t pack_bytes = 5;
  for (; packs.size() >= pack_bytes; packs.remove_prefix(pack_bytes)) {
    if (packs.front() == tag) {
      return packs.substr(1, pack_bytes - 1);
    }
  }
  return {};
}

/// Up to `bytes` that follow the first `mark`.
std::string_view bytes_after(std::string_view data, std::string_view mark, std::size_t bytes) {
  const auto at = data.find(mark);
  return at == std::string_view::npos ? std::string_view() : data.substr(at + mark.size(), bytes);
}

/// A clock that was never set has all its bits set, which gives letters.
std::string time_if_decimal(std::string time) {
  return time.find_first_of("abcdef") == std::string::npos ? std::move(time) : std::string();
}

}  // namespace

bool has_avchd_log(std::string_view frame) {
  return frame.contains(avchd_log_mark);
}

// Source: ExifTool's table of H.264 MDPM tags. The values are binary-coded decimals.
std::string avchd_time(std::string_view frame) {
  constexpr char zone_year_month = 0x18;
  constexpr char day_and_time = 0x19;
  std::string log(bytes_after(frame, avchd_log_mark, 2048));
  boost::replace_all(log, "\0\0\3"sv, "\0\0"sv);  // H.264's emulation prevention.
  const auto packs = std::string_view(log).substr(log.empty() ? 0 : 1, 5 * number_at(log, 0, 1));
  const auto date = camera_pack(packs, zone_year_month);
  const auto time = camera_pack(packs, day_and_time);
  return date.empty() || time.empty()
             ? ""
             : time_if_decimal(fmt::format("{:06x}{:02x} {:06x}", number_at(date, 1, 3),
                                           number_at(time, 0, 1), number_at(time, 1, 3)));
}

// Source: IEC 61834-4, as libavformat's dvenc.c writes it. The values are binary-coded decimals.
std::string dv_time(std::string_view frame) {
  constexpr std::size_t block_bytes = 80;
  constexpr std::size_t block_id_bytes = 3;
  constexpr std::size_t packs_bytes = 75;
  constexpr std::size_t sequence_bytes = 150 * block_bytes;
  constexpr char recording_date = 0x62;
  constexpr char recording_time = 0x63;
  std::string packs;
  for (; frame.size() >= sequence_bytes; frame.remove_prefix(sequence_bytes)) {
    for (const std::size_t block : {3U, 4U, 5U}) {  // Those with the picture's auxiliary data.
      packs += frame.substr(block * block_bytes + block_id_bytes, packs_bytes);
    }
  }
  const auto date = camera_pack(packs, recording_date);
  const auto time = camera_pack(packs, recording_time);
  const auto year = number_at(date, 3, 1);
  return date.empty() || time.empty()
             ? ""
             : time_if_decimal(
                   fmt::format("{}{:02x}{:02x}{:02x} {:02x}{:02x}{:02x}", year >= 0x70 ? 19 : 20,
                               year, number_at(date, 2, 1) & 0x1FU, number_at(date, 1, 1) & 0x3FU,
                               number_at(time, 3, 1) & 0x3FU, number_at(time, 2, 1) & 0x7FU,
                               number_at(time, 1, 1) & 0x7FU));
}

// Source: GoPro's GPMF. Each value follows its key, its type, its size and a count.
std::string gopro_gps_time(std::string_view packet) {
  constexpr std::size_t digits = "yymmddhhmmss"sv.size();
  const auto fix = number_at(bytes_after(packet, "GPSFL\4\0\1"sv, 4), 0, 4);
  const auto time = bytes_after(packet, "GPSUU\x10\0\1"sv, digits);
  return fix == 0 || time.size() != digits
             ? ""
             : fmt::format("20{} {}Z", time.substr(0, 6), time.substr(6));
}

}  // namespace hearth::home
