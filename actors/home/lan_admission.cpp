#include "actors/home/lan_admission.hpp"

#include "actors/home/home_machine.hpp"
#include "messages/base/little_endian.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace hearth::home {

namespace {

constexpr const char* grace_used_key = "grace_used";

storage::Append grace_used_row(std::optional<Bytes> value) {
  return {HomeMachine::trust_stream, 0, {}, {{grace_used_key, std::move(value)}}, {}, 0};
}

}  // namespace

Result<void> LanAdmission::recover(const storage::LogReader& log) {
  HEARTH_TRY_VALUE(value, log.row(HomeMachine::trust_stream, grace_used_key));
  if (value) {
    if (value->size() != sizeof(std::uint32_t)) {
      return Error{ErrorCode::log_corrupt, "the record of the offline grace has another length"};
    }
    used_before_ = recorded_ = Millis{get_le<std::uint32_t>(value->data())};
  }
  return {};
}

void LanAdmission::heard(Appends& out) {
  used_before_ = {};
  if (std::exchange(recorded_, {}) > Millis{0}) {
    out.push_back(grace_used_row(std::nullopt));
  }
}

void LanAdmission::review(bool is_served, Millis unheard_for, Instant now, Appends& out) {
  if (std::exchange(is_served_, is_served) != is_served || !since_) {
    since_ = now;
  }
  is_due_ = now - *since_ >= (is_served ? close_after : open_after);
  const auto used = std::min(used_before_ + unheard_for, grace_);
  is_grace_over_ = used == grace_;
  const auto step = std::clamp(grace_ / 100, Millis{1000}, Millis{60'000});
  if (!is_served && is_due_ && used >= std::min(recorded_ + step, grace_) && used > recorded_) {
    recorded_ = used;
    Bytes value(sizeof(std::uint32_t));
    put_le(value.data(), static_cast<std::uint32_t>(used.count()));  // 7 days in ms fit 32 bits.
    out.push_back(grace_used_row(std::move(value)));
  }
}

}  // namespace hearth::home
