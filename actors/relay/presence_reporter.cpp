#include "actors/relay/presence_reporter.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace hearth::relay {
namespace {

/// Whether homes have arrived, and the changes are so large a share of all homes that they should
/// not wait for their batch. 100,000 homes that return cause fewer than 100 such reports.
bool is_filling(const std::map<NodeId, bool>& changes, std::size_t homes) {
  return 8 * changes.size() >= homes &&
         std::ranges::any_of(changes, [](const auto& change) { return change.second; });
}

}  // namespace

void PresenceReporter::replace_nodes(const seal::NodeList& nodes) {
  std::map<NodeId, Listener> listed;
  for (const auto& node : nodes.nodes) {
    if (node.role == Role::directory) {
      auto known = listeners_.extract(node.id());
      listed.emplace(node.id(), known ? std::move(known.mapped()) : Listener{});
    }
  }
  listeners_ = std::move(listed);
}

std::vector<NodeId> PresenceReporter::directories() const {
  std::vector<NodeId> directories;
  for (const auto& [id, listener] : listeners_) {
    directories.push_back(id);
  }
  return directories;
}

void PresenceReporter::directory_up(const NodeId& directory) {
  if (const auto found = listeners_.find(directory); found != listeners_.end()) {
    found->second = Listener{};
    found->second.is_up = true;
  }
}

void PresenceReporter::directory_down(const NodeId& directory) {
  if (const auto found = listeners_.find(directory); found != listeners_.end()) {
    found->second = Listener{};
  }
}

// ---- homes ----

void PresenceReporter::arrived(const NodeId& home, bool takes_name) {
  if (!homes_.insert(home).second) {
    if (named_.contains(home) == takes_name) {
      return;
    }
    digest_.remove(home, named_.erase(home) > 0);
  }
  if (takes_name) {
    named_.insert(home);
  }
  digest_.add(home, takes_name);
  changed(home, true);
}

void PresenceReporter::departed(const NodeId& home) {
  if (homes_.erase(home) > 0) {
    digest_.remove(home, named_.erase(home) > 0);
    changed(home, false);
  }
}

/// Who is being told all hears of the rest in its turn.
void PresenceReporter::changed(const NodeId& home, bool arrived) {
  for (auto& [id, listener] : listeners_) {
    const bool was_named = listener.told_until && home <= *listener.told_until;
    if (listener.state == State::told || (listener.state == State::telling && was_named)) {
      if (listener.changes.insert_or_assign(home, arrived).second) {
        listener.oldest_first.push_back(home);
      }
    }
  }
}

// ---- reports ----

void PresenceReporter::be(State state, Listener& listener) {
  listener.state = state;
  listener.told_until.reset();
  listener.changes.clear();
  listener.oldest_first.clear();
}

/// Whether more is to be told behind the next report.
bool PresenceReporter::is_next_full(const Listener& listener) const {
  if (listener.state != State::telling) {
    return listener.changes.size() >= part_size_;
  }
  const auto& until = listener.told_until;
  auto next = until ? homes_.upper_bound(*until) : homes_.begin();
  return std::ranges::advance(next, static_cast<std::ptrdiff_t>(part_size_), homes_.end()) == 0;
}

bool PresenceReporter::is_due(const Listener& listener, std::uint64_t epoch, Instant now) const {
  if (!listener.is_up || listener.in_flight >= in_flight_max || now < listener.not_before) {
    return false;
  }
  if (is_next_full(listener)) {
    return true;
  }
  // The last part makes the directory forget all homes that it was not told, so it waits until the
  // earlier parts are known to have arrived.
  if (listener.in_flight > 0) {
    return false;
  }
  const auto silent = now - listener.last_report;
  // After a restart, directories call homes offline until they hear of their return.
  const bool is_urgent = epoch > 1 && is_filling(listener.changes, homes_.size());
  return is_urgent || listener.state != State::told || silent >= renewal_interval ||
         (!listener.changes.empty() && silent >= batch_interval);
}

std::vector<PresenceReporter::Report> PresenceReporter::due(std::uint64_t epoch, Instant now) {
  std::vector<Report> reports;
  for (auto& [id, listener] : listeners_) {
    if (is_due(listener, epoch, now)) {
      reports.push_back(
          {id, {.epoch = epoch, .complete = false, .arrivals = {}, .departures = {}}});
      auto& message = reports.back().message;
      fill(listener, message);
      if (!named_.empty()) {
        for (const auto& home : message.arrivals) {
          message.takes_name.push_back(named_.contains(home));
        }
      }
      ++listener.in_flight;
      listener.last_report = now;
    }
  }
  return reports;
}

void PresenceReporter::fill(Listener& listener, directory::ReportPresence& report) const {
  if (listener.state == State::telling) {
    const auto& until = listener.told_until;
    report.complete = !until;
    for (auto next = until ? homes_.upper_bound(*until) : homes_.begin();
         next != homes_.end() && report.arrivals.size() < part_size_; ++next) {
      report.arrivals.push_back(*next);
    }
    if (report.arrivals.size() == part_size_) {
      listener.told_until = report.arrivals.back();
      return;  // only such a part may be full
    }
  }
  listener.state = State::told;
  listener.told_until.reset();
  auto room = part_size_ - 1 - report.arrivals.size();
  for (; room > 0 && !listener.changes.empty(); --room) {
    const auto change = listener.changes.extract(listener.oldest_first.front());
    listener.oldest_first.pop_front();
    (change.mapped() ? report.arrivals : report.departures).push_back(change.key());
  }
  if (listener.changes.empty()) {
    report.all = digest_;
  }
}

void PresenceReporter::answered(const NodeId& directory, Answer answer, Instant now) {
  const auto found = listeners_.find(directory);
  if (found == listeners_.end() || found->second.in_flight == 0) {
    return;
  }
  auto& listener = found->second;
  --listener.in_flight;
  if (answer == Answer::differs) {
    HEARTH_PROBE(!homes_.empty(), "relay: a directory has to be told all homes");
    be(State::telling, listener);
  } else if (answer == Answer::failed) {
    HEARTH_PROBE(true, "relay: a directory does not take a report");
    be(State::unsure, listener);
    listener.not_before = now + batch_interval;
  }
}

}  // namespace hearth::relay
