#include "sim/drill/profile.hpp"

#include "messages/directory/claim_messages.hpp"
#include "messages/directory/pairing_messages.hpp"
#include "messages/directory/presence_messages.hpp"
#include "messages/directory/suspension_messages.hpp"
#include "messages/directory/usage_messages.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/trust_messages.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/replication/member_messages.hpp"
#include "messages/replication/replication_messages.hpp"
#include "sim/drill/table_reader.hpp"
#include "sim/drill/words.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <vector>

namespace hearth::drill {
namespace {

constexpr double second_ns = 1e9;
constexpr double minute_us = 60e6;
constexpr std::string_view other_kinds = "default";

/// A TOML string is a JSON string.
std::string in_quotes(const std::string& text) {
  return input::dump_json(nlohmann::json(text));
}

template <class Read>
void read_section(TableReader& root, std::string_view key, const Read& read) {
  const auto* entry = root.need(key);
  const auto* table = root.table(key);
  if (entry != nullptr && table != nullptr) {
    TableReader reader(*table, entry->place, fmt::format("[{}]", key), root.problems());
    read(reader);
    reader.finish();
  }
}

Profile read_profile(TableReader& root) {
  Profile profile;
  root.text("profile", profile.name, true);
  read_section(root, "network", [&profile](TableReader& reader) {
    reader.integer("piece_ns", profile.piece_ns, {0, second_ns, true});
    reader.number("byte_ns", profile.byte_ns, {0, 1e6, true});
    reader.integer("connection_ns", profile.connection_ns, {0, second_ns, true});
    if (reader.integer("accept_ns", profile.accept_ns, {0, second_ns})) {
      profile.refusal_ns = profile.accept_ns;
    }
    reader.integer("refusal_ns", profile.refusal_ns, {0, static_cast<double>(profile.accept_ns)});
    reader.integer("session_ns", profile.session_ns, {0, second_ns});
  });
  read_section(root, "message_ns", [&profile](TableReader& reader) {
    reader.integer(other_kinds, profile.other_message_ns, {0, second_ns, true});
    profile.message_ns.clear();
    for (const auto kind : message_kinds()) {
      std::uint64_t cost = 0;
      if (reader.integer(name_of(kind), cost, {0, second_ns})) {
        profile.message_ns[kind] = cost;
      }
    }
  });
  read_section(root, "disk", [&profile, &root](TableReader& reader) {
    reader.integer("sync_least_us", profile.sync_least_us, {1, minute_us, true});
    reader.integer("sync_most_us", profile.sync_most_us, {1, minute_us, true});
    reader.number("slow_sync_ratio", profile.slow_sync_ratio, {0, 1, true});
    reader.integer("slow_sync_factor", profile.slow_sync_factor, {1, 10'000, true});
    if (profile.sync_most_us < profile.sync_least_us) {
      root.problem(reader.place(), "\"sync_most_us\" must not be below \"sync_least_us\"");
    }
  });
  root.finish();
  return profile;
}

std::string costs_text(const Profile& profile) {
  constexpr auto line = "{:<16} = {}\n";
  auto text = fmt::format(line, other_kinds, profile.other_message_ns);
  for (const auto& [kind, cost] : profile.message_ns) {
    text += fmt::format(line, name_of(kind), cost);
  }
  return text;
}

Error error_of(const std::vector<Problem>& problems, const std::string& file) {
  std::vector<std::string> lines;
  for (const auto& problem : problems) {
    lines.push_back(
        fmt::format("{}:{}:{}: {}", file, problem.place.line, problem.place.column, problem.what));
  }
  return {ErrorCode::value_invalid, fmt::format("{}", fmt::join(lines, "\n"))};
}

}  // namespace

CostByKind built_in_message_costs() {
  return {
      {Accepted::kind, 2'031},
      {directory::RegisterHome::kind, 14'515},
      {directory::HomeRegistered::kind, 10'189},
      {directory::ListHomes::kind, 45'393},
      {directory::HomesListed::kind, 4'249},
      {directory::RequestTicket::kind, 138'001},
      {directory::TicketIssued::kind, 7'023},
      {directory::ReportPresence::kind, 2'275},
      {directory::Forwarded::kind, 19'243},
      {relay::AttachHome::kind, 54'893},
      {relay::OpenTunnel::kind, 54'798},
      {relay::OfferTunnel::kind, 2'489},
      {relay::OrderDial::kind, 14'894},
      {relay::PresentTicket::kind, 53'678},
      {home::BrowseItems::kind, 4'676},
      {home::SearchItems::kind, 51'890},
      {home::ShowItem::kind, 3'834},
      {home::ItemsPage::kind, 5'547},
      {home::StartRescan::kind, 40'777},
      {home::ShowScan::kind, 1'419},
      {home::ScanShown::kind, 2'707},
      {home::RenewTicket::kind, 35'979},
      {replication::ReplicationFrame::kind, 1'805},
      {directory::OfferPairing::kind, 3'343},
      {directory::PairingOffered::kind, 1'948},
      {directory::ShowPairing::kind, 1'638},
      {replication::DescribeReplica::kind, 2'962},
      {replication::ReplicaDescribed::kind, 1'957},
      {directory::AppendEvent::kind, 24'868},
      {directory::EventAppended::kind, 13'043},
      {directory::FetchChain::kind, 19'187},
      {directory::ChainPage::kind, 117'252},
      {directory::ClaimShown::kind, 7'724},
      {directory::ClaimSettled::kind, 9'098},
      {directory::MayGoOn::kind, 8'550},
      {directory::ReportUsage::kind, 3'960},
      {directory::ListSuspended::kind, 151'903},
      {directory::SuspendedListed::kind, 5'761},
  };
}

std::string to_toml(const Profile& profile) {
  return fmt::format(R"(profile = {}

[network]
piece_ns      = {}
byte_ns       = {}
connection_ns = {}
accept_ns     = {}
session_ns    = {}
refusal_ns    = {}

[message_ns]
{}
[disk]
sync_least_us    = {}
sync_most_us     = {}
slow_sync_ratio  = {}
slow_sync_factor = {}
)",
                     in_quotes(profile.name), profile.piece_ns, number_text(profile.byte_ns),
                     profile.connection_ns, profile.accept_ns, profile.session_ns,
                     profile.refusal_ns, costs_text(profile), profile.sync_least_us,
                     profile.sync_most_us, number_text(profile.slow_sync_ratio),
                     profile.slow_sync_factor);
}

Result<Profile> parse_profile(std::string_view text, const std::string& file) {
  const auto parsed = parse_toml(text);
  if (const auto* problem = std::get_if<Problem>(&parsed)) {
    return error_of({*problem}, file);
  }
  std::vector<Problem> problems;
  TableReader root(std::get<TomlTable>(parsed), {}, "the profile", problems);
  auto profile = read_profile(root);
  return problems.empty() ? Result<Profile>(std::move(profile)) : error_of(problems, file);
}

}  // namespace hearth::drill
