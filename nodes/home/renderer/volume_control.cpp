#include "nodes/home/renderer/volume_control.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace hearth::renderer {

namespace {

std::optional<unsigned> volume_in(const std::string& text) {
  std::uint16_t level = 0;
  const bool is_number =
      std::from_chars(text.data(), text.data() + text.size(), level).ec == std::errc{};
  return is_number ? std::optional<unsigned>(level) : std::nullopt;
}

VolumeScale scale_in(const Result<Outputs>& range) {
  const auto minimum = range ? volume_in(range.value()[0]).value_or(0) : 0;
  const auto maximum = range ? volume_in(range.value()[1]).value_or(0) : 0;
  // A range over all of ui2 is the data type's, not the device's.
  return maximum > minimum && maximum < UINT16_MAX ? VolumeScale{minimum, maximum} : VolumeScale{};
}

}  // namespace

unsigned VolumeScale::percent_of(unsigned level) const {
  const auto span = maximum - minimum;
  return ((std::clamp(level, minimum, maximum) - minimum) * 100 + span / 2) / span;
}

unsigned VolumeScale::level_for(unsigned percent, unsigned present) const {
  const auto level = minimum + (percent * (maximum - minimum) + 50) / 100;
  const auto before = percent_of(present);
  if (level != present || percent == before) {
    return level;
  }
  return percent > before ? level + 1 : level - 1;
}

Task<unsigned> VolumeControl::change(std::optional<unsigned> percent) {
  if (!scale_) {
    const auto range = co_await control_.describe_volume(target_).result();
    // A guessed scale could make a speaker very loud.
    if (!range && range.error().code == ErrorCode::unreachable) {
      co_return range.error();
    }
    scale_ = scale_in(range);
  }
  if (percent) {
    const auto present = co_await read_level().result();
    const auto wanted = scale_->level_for(*percent, present ? present.value() : UINT16_MAX);
    auto action = action_to("Set");
    action.arguments.emplace_back("DesiredVolume", std::to_string(wanted));
    co_await control_.call(target_, action);
  }
  const auto level = co_await read_level();
  co_return scale_->percent_of(level);
}

Action VolumeControl::action_to(const std::string& verb) const {
  return target_.has_group_volume
             ? Action{verb + "GroupVolume", {}, {}, Service::group_rendering}
             : Action{verb + "Volume", {{"Channel", "Master"}}, {}, Service::rendering};
}

Task<unsigned> VolumeControl::read_level() {
  auto action = action_to("Get");
  action.results = {"CurrentVolume"};
  const auto answer = co_await control_.call(target_, action);
  if (const auto level = volume_in(answer[0])) {
    co_return *level;
  }
  co_return Error{ErrorCode::not_convertible, target_.name + " reports no volume"};
}

}  // namespace hearth::renderer
