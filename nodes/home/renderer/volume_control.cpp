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

void VolumeControl::change(std::optional<unsigned> percent, const media::Reply<unsigned>& reply) {
  if (!scale_) {
    control_.describe_volume(target_, [this, percent, reply](const Result<Outputs>& range) {
      // A guessed scale could make a speaker very loud.
      if (!range && range.error().code == ErrorCode::unreachable) {
        reply(range.error());
        return;
      }
      scale_ = scale_in(range);
      change(percent, reply);
    });
  } else if (percent) {
    set(*percent, reply);
  } else {
    read_level([this, reply](const Result<unsigned>& level) {
      reply(level ? Result<unsigned>(scale_->percent_of(level.value())) : level);
    });
  }
}

Action VolumeControl::action_to(const std::string& verb) const {
  return target_.has_group_volume
             ? Action{verb + "GroupVolume", {}, {}, Service::group_rendering}
             : Action{verb + "Volume", {{"Channel", "Master"}}, {}, Service::rendering};
}

void VolumeControl::read_level(const media::Reply<unsigned>& reply) {
  auto action = action_to("Get");
  action.results = {"CurrentVolume"};
  control_.call(target_, action, [this, reply](const Result<Outputs>& answer) {
    if (!answer) {
      reply(answer.error());
    } else if (const auto level = volume_in(answer.value()[0])) {
      reply(*level);
    } else {
      reply(Error{ErrorCode::not_convertible, target_.name + " reports no volume"});
    }
  });
}

void VolumeControl::set(unsigned percent, const media::Reply<unsigned>& reply) {
  read_level([this, percent, reply](const Result<unsigned>& present) {
    const auto level = scale_->level_for(percent, present ? present.value() : UINT16_MAX);
    auto action = action_to("Set");
    action.arguments.emplace_back("DesiredVolume", std::to_string(level));
    control_.call(target_, action, [this, reply](const Result<Outputs>& done) {
      done ? change({}, reply) : reply(done.error());
    });
  });
}

}  // namespace hearth::renderer
