#pragma once

#include "messages/base/result.hpp"
#include "messages/home/access_messages.hpp"
#include "storage/event_log.hpp"

#include <cstdint>
#include <map>

namespace hearth::home {

/// SharePlaces keeps, for each share of this home, whether it hides where photos and clips were
/// taken. The account's chain does not say that, so only the home knows. The choices are rows of
/// the trust stream. A share gets its row together with the event that grants it, so only a share
/// that release 0.9 has stored can be without one.
class SharePlaces {
 public:
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  [[nodiscard]] PlaceRule of(std::uint64_t share) const;
  /// Returns the row that the caller must append to the trust stream.
  [[nodiscard]] storage::Row set(std::uint64_t share, PlaceRule place);

 private:
  std::map<std::uint64_t, PlaceRule> places_;
};

}  // namespace hearth::home
