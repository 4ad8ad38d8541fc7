#include "nodes/cluster/admin/known_edges.hpp"

#include "actors/fleet/roster_machine.hpp"
#include "messages/base/limits.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/seal/ticket.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* waiting_permits_folder = "permits";

}  // namespace

fleet::KnownEdges parse_known_edges(BytesView bytes) {
  const auto decoded = decode<fleet::KnownEdges>(bytes);
  auto known = decoded ? decoded.value() : fleet::KnownEdges{};
  std::erase_if(known.edges, [](const auto& each) { return !fleet::is_valid(each); });
  return known;
}

fleet::KnownEdges known_edges(const fs::path& directory) {
  const auto bytes = read_file(directory / known_edges_file, limits::envelope_bytes_max);
  return bytes ? parse_known_edges(bytes.value()) : fleet::KnownEdges{};
}

bool needs_new_permit(const fleet::KnownEdge& known, const seal::NodeList& nodes) {
  return !known.renews_itself && !known.is_forgotten && nodes.find(known.issuer) == nullptr;
}

fs::path waiting_permit(const fs::path& directory, const NodeId& edge) {
  return directory / waiting_permits_folder / to_text(edge);
}

std::map<NodeId, Bytes> collect_permits(const fs::path& directory, const NodeId& self,
                                        const fleet::KnownEdges& known) {
  std::map<NodeId, Bytes> waiting;
  std::error_code ignored;
  for (fs::directory_iterator file(directory / waiting_permits_folder, ignored), end; file != end;
       file.increment(ignored)) {
    const auto id = NodeId::parse(file->path().filename().string());
    const auto permit = read_file(file->path(), limits::ticket_bytes_max);
    if (!id || !permit) {
      continue;
    }
    const auto edge = std::ranges::find(known.edges, *id, &fleet::KnownEdge::edge);
    const bool is_awaited =
        edge != known.edges.end() && !edge->is_forgotten && edge->issuer != self;
    if (is_awaited || permit.value().empty()) {
      waiting.emplace(*id, permit.value());
    }
    if (!is_awaited || permit.value().empty()) {
      fs::remove(file->path(), ignored);
    }
  }
  return waiting;
}

Result<fleet::KnownEdge> find_known_edge(const fleet::KnownEdges& known, const std::string& id) {
  // A thief can make keys whose id begins like that of a real edge, so no prefix will do.
  const auto edge = NodeId::parse(id);
  if (!edge) {
    return Error{ErrorCode::value_invalid,
                 "an edge's id has 64 hexadecimal digits: `hearth node status` prints it on the "
                 "edge's machine"};
  }
  const auto found = std::ranges::find(known.edges, *edge, &fleet::KnownEdge::edge);
  if (found == known.edges.end() || found->is_forgotten) {
    return Error{ErrorCode::not_found,
                 fmt::format("the edge {} is not known here: sign it a permit with `hearth cluster "
                             "permit-edge`, copy that to it, and restart it",
                             id)};
  }
  return *found;
}

Result<std::vector<fleet::KnownEdge>> choose_edges(const fleet::KnownEdges& known,
                                                   const seal::NodeList& staying,
                                                   const EdgeChoice& choice) {
  std::vector<fleet::KnownEdge> chosen;
  for (const auto& id : choice.kept) {
    HEARTH_TRY_VALUE(edge, find_known_edge(known, id));
    chosen.push_back(edge);
  }
  for (const auto& each : known.edges) {
    if (!needs_new_permit(each, staying)) {
      continue;
    }
    write_stderr(fmt::format("The edge {} of {} depends on the permit of {:.8}.\n",
                             to_text(each.edge), each.service.domain, to_text(each.issuer)));
    if (std::ranges::find(chosen, each) != chosen.end()) {
      continue;
    }
    if (choice.may_ask && ::isatty(STDIN_FILENO) != 0 &&
        agrees("Does `hearth node status` print this id on an edge that you trust? [y/N] ")) {
      chosen.push_back(each);
    } else {
      write_stderr(
          "Without that signer in the node list, no phone can connect through this edge. If it is "
          "yours, give its id to --keep-edge, here or later at `hearth cluster edges`.\n");
    }
  }
  return chosen;
}

Result<void> sign_edges(const fs::path& directory, const seal::NodeList& staying,
                        const std::vector<fleet::KnownEdge>& edges,
                        std::optional<Millis> patience) {
  if (edges.empty()) {
    return {};
  }
  HEARTH_TRY_VALUE(signer, load_identity(directory / "identity"));
  if (staying.find(signer.id) == nullptr) {
    return Error{ErrorCode::value_invalid,
                 "this directory's permits would end too: type this at a directory that stays"};
  }
  HEARTH_TRY(make_folder(directory / waiting_permits_folder));
  std::vector<fs::path> awaited;
  for (const auto& each : edges) {
    const auto file = waiting_permit(directory, each.edge);
    if (!is_there(file)) {
      awaited.push_back(file);
    }
    HEARTH_TRY(issue_edge_permit(directory, each.edge, each.service, file));
    write_stderr(fmt::format("The edge {:.8} is signed anew.\n", to_text(each.edge)));
  }
  constexpr int look_pause_ms = 100;
  const auto began = steady_now();
  for (const auto& file : awaited) {
    while (patience && is_there(file) && is_in_use(directory)) {
      if (steady_now() - began >= *patience) {
        return Error{ErrorCode::timed_out,
                     fmt::format("an edge has not fetched {}. If it is off, it fetches it when it "
                                 "starts. Then repeat this command",
                                 file.string())};
      }
      ::poll(nullptr, 0, look_pause_ms);
    }
  }
  return {};
}

/// However old the export is, the directory must remember the edges until they have called.
Result<void> restore_known_edges(const fs::path& directory, fleet::KnownEdges known, WallTime now) {
  for (auto& each : known.edges) {
    each.noted_at = fleet::seconds_since_1970(now);
  }
  return known.edges.empty() ? Result<void>()
                             : write_file(directory / known_edges_file, encode(known), 0600);
}

}  // namespace hearth::cli
