#include "actors/relay/suspension_list.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace hearth::relay {

void SuspensionList::Ids::add(const directory::SuspendedListed& page) {
  if (accounts.size() + devices.size() < ids_max) {
    accounts.insert(page.accounts.begin(), page.accounts.end());
    devices.insert(page.devices.begin(), page.devices.end());
  }
}

std::optional<directory::ListSuspended> SuspensionList::due(Instant now) {
  if (now < due_at_) {
    return std::nullopt;
  }
  due_at_ = Instant::max();
  return directory::ListSuspended{after_};
}

std::vector<AccountId> SuspensionList::answered(const Result<directory::SuspendedListed>& page,
                                                Instant now) {
  if (!page) {
    ++failures_;
    due_at_ = now + retry_after;  // The retry resumes at the same page, at any directory.
    return {};
  }
  arriving_.add(page.value());
  after_ = page.value().next;
  if (!after_.is_zero()) {
    current_.add(page.value());
    due_at_ = now;
    return {};
  }
  std::vector<AccountId> ended;
  std::set_difference(current_.accounts.begin(), current_.accounts.end(),
                      arriving_.accounts.begin(), arriving_.accounts.end(),
                      std::back_inserter(ended));
  current_ = std::exchange(arriving_, {});
  due_at_ = now + refresh_every;
  return ended;
}

}  // namespace hearth::relay
