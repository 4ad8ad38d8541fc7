#include "sim/run/liar.hpp"

#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth::sim {

Envelope Liar::answer(const NodeId& to, const Envelope& truth) {
  const auto header = header_of(truth);
  const auto* asker = world_.find(to);
  const bool is_home = asker != nullptr && asker->spec().role == drill::Role::home;
  auto page = is_home && header && header.value().kind == directory::ChainPage::kind
                  ? unpack<directory::ChainPage>(truth)
                  : Result<directory::ChainPage>(Error{});
  const auto own = page ? accounts_.account_of(world_.household_of(*asker).founder) : std::nullopt;
  if (!own || (page.value().account != *own && how_ != drill::Lie::forge)) {
    return truth;
  }
  switch (how_) {
    case drill::Lie::roll_back:  // To the first event, whose hash is the account's id.
      page.value() = {*own, 1, {own->bytes}, {}};
      break;
    case drill::Lie::withhold:
      page.value() = first_told_.try_emplace(to, page.value()).first->second;
      break;
    case drill::Lie::forge: page.value() = forged(to, std::move(page.value())); break;
    case drill::Lie::fork: page.value() = forked(to, std::move(page.value())); break;
  }
  return pack(header.value(), page.value());
}

const seal::Identity& Liar::manager_of(const NodeId& home) const {
  return world_.household_of(*world_.find(home)).clients.front()->member().self;
}

directory::RecordedEvent Liar::enrolment(const NodeId& home, const directory::ChainPage& page,
                                         const directory::Device& device,
                                         const seal::SecretKey& seed) const {
  const directory::ChainEvent next{page.length + 1, page.head, manager_of(home).keys.signing,
                                   directory::DeviceEnrolled{device}};
  return {sign_event(next, seed), 0};
}

/// With an event by which the household's manager would let the directory itself in.
directory::ChainPage Liar::forged(const NodeId& to, directory::ChainPage page) const {
  if (page.events.size() < limits::chain_page) {
    const directory::Device device{self_.keys, directory::DeviceKind::player, "tv"};
    page.events.push_back(enrolment(to, page, device, self_.signing_seed));
    page.length += 1;
    page.head = hash_of(page.events.back().event);
  }
  return page;
}

/// The thief lets a device in, another one at each home. What its owners do from then on, the home
/// does not hear.
directory::ChainPage Liar::forked(const NodeId& to, directory::ChainPage page) {
  if (!forks_.contains(to)) {
    const directory::Device device{seal::Identity::generate().keys, directory::DeviceKind::player,
                                   "thief of " + world_.find(to)->name()};
    forks_[to] = {page.length + 1, enrolment(to, page, device, manager_of(to).signing_seed)};
  }
  const auto& [number, event] = forks_.at(to);
  std::erase_if(page.events, [last = number](const auto& each) {
    const auto read = directory::read_event(each.event);
    return !read || read.value().event.number >= last;
  });
  if (page.events.size() < limits::chain_page) {
    page.events.push_back(event);
  }
  page.length = number;
  page.head = hash_of(event.event);
  return page;
}

}  // namespace hearth::sim
