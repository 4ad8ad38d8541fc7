#include "nodes/cluster/roles/history_sender.hpp"

#include "messages/base/limits.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/join_token.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/history_outbox.hpp"
#include "nodes/cluster/admin/node_sets.hpp"
#include "nodes/common/support/files/files.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <string>
#include <utility>

namespace hearth::cli {
namespace {

constexpr const char* list_seen_file = "node_list_seen";

directory::ChangeId change_id_of(const std::string& text) {
  return seal::digest_as<directory::ChangeId>(Bytes(text.begin(), text.end()));
}

/// The root key that has signed the verified `signed_list`, or the list that it amends.
SigningKey signer_of(BytesView signed_list, const seal::RootKeys& pinned) {
  const auto roots = seal::root_history(signed_list, pinned).back();
  for (const auto& root : roots) {
    if (seal::verify_node_list(seal::split_root_changes(signed_list).list, {root}, WallTime{})) {
      return root;
    }
  }
  return {};
}

std::string list_difference(BytesView before, BytesView after) {
  const auto old_list = seal::root_list_of(before);
  const auto new_list = seal::root_list_of(after);
  std::vector<std::string> parts;
  if (seal::generation_of(after) != seal::generation_of(before)) {
    parts.emplace_back("changes the root keys");
  }
  for (const auto& node : new_list.nodes) {
    if (!trust::has_entry(old_list.nodes, node)) {
      parts.push_back((trust::has_keys(old_list.nodes, node) ? "changes " : "adds ") +
                      trust::node_text(node));
    }
  }
  for (const auto& node : trust::without(old_list.nodes, new_list.nodes)) {
    parts.push_back("removes " + trust::node_text(node));
  }
  if (new_list.sign_up_key != old_list.sign_up_key) {
    parts.emplace_back("has another invitation");
  }
  return fmt::format("serial {} {}", new_list.serial,
                     parts.empty() ? "has the same nodes" : fmt::to_string(fmt::join(parts, ", ")));
}

}  // namespace

HistorySender::HistorySender(const NodeProcess& process, const directory::ServiceView& service,
                             Post post)
    : process_(process),
      service_(service),
      post_(std::move(post)),
      settings_seen_(service.record()) {
  const auto folder = process.data() / history_folder;
  static_cast<void>(make_folder(folder));  // A directory also runs on a full disk.
  if (auto seen = read_file(folder / list_seen_file, limits::envelope_bytes_max);
      seen && seal::verify_node_list(seen.value(), process.roots(), WallTime{})) {
    list_seen_ = std::move(seen.value());
  }
  notice_list();  // A root key may sign another before the first poll.
}

/// A file that cannot be written is tried again at the next poll.
void HistorySender::notice_list() {
  auto list = process_.signed_list();
  if (list == list_seen_) {
    return;
  }
  const auto serial = seal::root_list_of(list).serial;
  const auto before = list_seen_.empty() ? serial : seal::root_list_of(list_seen_).serial;
  // A directory that has skipped a list sees another difference, which must not be dropped.
  if (before != serial &&
      !file_change(process_.data(), {.id = change_id_of(fmt::format("list {} {}", before, serial)),
                                     .action = "sign",
                                     .subject = list_difference(list_seen_, list),
                                     .root = signer_of(list, process_.roots())})) {
    return;
  }
  if (write_file(process_.data() / history_folder / list_seen_file, list, 0644)) {
    list_seen_ = std::move(list);
  }
}

/// A value that a new directory has only learnt is no change.
void HistorySender::notice_settings() {
  auto record = service_.record();
  std::vector<std::string> parts;
  if (record.edges != settings_seen_.edges && settings_seen_.version > 0) {
    parts.push_back(fmt::format("domain: {}:{}", record.edges.domain, record.edges.port));
  }
  using Settings = directory::ServiceSettings;
  for (const auto& [name, which] : {std::pair{"store", &Settings::store},
                                    {"certificates", &Settings::certificates},
                                    {"quota", &Settings::quota}}) {
    const auto& before = (settings_seen_.settings.*which).value;
    if (!before.empty() && before != (record.settings.*which).value) {
      parts.push_back(fmt::format("{}: {}", name, (record.settings.*which).text));
    }
  }
  if (parts.empty() ||
      file_change(process_.data(), {.id = change_id_of(fmt::format("settings {}", record.version)),
                                    .action = "setting",
                                    .subject = fmt::to_string(fmt::join(parts, ", "))})) {
    settings_seen_ = std::move(record);
  }
}

void HistorySender::poll(Instant /*now*/) {
  notice_list();
  notice_settings();
  std::unique_lock lock(mutex_);
  const auto recorded = std::exchange(recorded_, {});
  const bool is_busy = !in_flight_.empty();
  lock.unlock();
  for (const auto& file : recorded) {
    std::error_code ignored;  // It would be sent again, and shown once.
    std::filesystem::remove(file, ignored);
  }
  if (is_busy) {
    return;
  }
  auto waiting = waiting_changes(process_.data());
  lock.lock();
  for (auto& [file, change] : waiting) {
    if (in_flight_.size() < in_flight_max) {
      in_flight_.emplace(++last_id_, file);
      post_({last_id_, {directory::RecordChange{std::move(change)}}});
    }
  }
}

bool HistorySender::take(const replication::OperatorReply& reply) {
  const std::lock_guard lock(mutex_);
  const auto sent = in_flight_.extract(reply.id);
  if (sent && std::holds_alternative<Accepted>(reply.answer.what)) {
    recorded_.push_back(sent.mapped());
  }
  return !sent.empty();
}

}  // namespace hearth::cli
