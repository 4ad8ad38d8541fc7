#include "sim/world/message_work.hpp"

#include "messages/directory/presence_messages.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/envelope/codec.hpp"

namespace hearth::sim {
namespace {

/// A directory's time for each home of a report, in its table and on the wire. It is rounded up
/// from `./dev bench stress machines`.
constexpr std::chrono::nanoseconds presence_work_per_home{2000};

/// An edge has the role of a client, but asks for households only when it looks up their homes.
bool is_sent_for_households(MessageKind kind, const Delivered& request) {
  if (kind == edge::LocateHome::kind) {
    const auto lookup = unpack<edge::LocateHome>(request.envelope);
    return lookup && lookup.value().label != edge::label_of(request.from);
  }
  const bool is_about_edges = kind == edge::IntroduceEdge::kind ||
                              (kind == edge::DescribeEdge::kind && request.role == Role::client);
  return !is_about_edges && (request.role == Role::home || request.role == Role::client);
}

}  // namespace

std::chrono::nanoseconds message_work(const drill::Profile& profile, const Processor& processor,
                                      MessageKind kind, const Delivered* request) {
  const bool is_for_households = request != nullptr && is_sent_for_households(kind, *request);
  auto work =
      processor.cost_for(is_for_households, std::chrono::nanoseconds(profile.cost_ns(kind)));
  if (request != nullptr && kind == directory::ReportPresence::kind) {
    if (const auto report = unpack<directory::ReportPresence>(request->envelope)) {
      const auto homes =
          std::ssize(report.value().arrivals) + std::ssize(report.value().departures);
      work += homes * presence_work_per_home;
    }
  }
  return work;
}

}  // namespace hearth::sim
