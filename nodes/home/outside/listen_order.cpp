#include "nodes/home/outside/listen_order.hpp"

#include <algorithm>
#include <iterator>

namespace hearth::outside {

void ListenOrder::add(const std::string& name) {
  if (!doubted_.contains(name)) {
    fresh_.insert(name);
  }
}

std::vector<std::string> ListenOrder::next(std::size_t most) const {
  if (fresh_.empty()) {
    const auto following = doubted_.upper_bound(last_doubted_);
    return {(following == doubted_.end() ? doubted_.begin() : following)->first};
  }
  std::vector<std::string> names;
  std::copy_n(fresh_.begin(), std::min(fresh_.size(), singly_ != 0 ? 1 : most),
              std::back_inserter(names));
  return names;
}

void ListenOrder::note_arrival(const std::vector<std::string>& names) {
  for (const auto& name : names) {
    fresh_.erase(name);
    doubted_.erase(name);
  }
  singly_ -= std::min<std::size_t>(singly_, 1);
  ++arrivals_;
}

ListenOrder::Step ListenOrder::note_failure(const std::vector<std::string>& names, Blame blame) {
  // An error of the server itself may strike any listen by chance.
  constexpr unsigned suspected_strikes_max = 5;
  if (blame == Blame::none) {
    return Step::pause;
  }
  const auto first_step = blame == Blame::refused ? Step::go_on : Step::pause;
  if (names.size() > 1) {
    singly_ = names.size();
    return first_step;
  }
  const auto& name = names.front();
  if (fresh_.erase(name) != 0) {
    singly_ -= std::min<std::size_t>(singly_, 1);
    doubted_[name] = {arrivals_};
    return first_step;
  }
  const auto found = doubted_.find(name);
  if (found == doubted_.end()) {  // The person has turned scrobbling off and on meanwhile.
    return Step::go_on;
  }
  last_doubted_ = name;
  auto& doubt = found->second;
  if (std::exchange(doubt.arrivals, arrivals_) == arrivals_ ||
      (blame == Blame::suspected && ++doubt.strikes < suspected_strikes_max)) {
    return Step::pause;
  }
  doubted_.erase(found);
  return Step::drop;
}

}  // namespace hearth::outside
