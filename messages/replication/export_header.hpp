#pragma once
// What a file of an export begins with, in the clear and signed by the directory that made it. The
// rest is sealed. docs/dev/formats/export.md has the bytes.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/replication/raft_types.hpp"
#include "messages/seal/node_list.hpp"
#include "messages/seal/sealed_secret.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::replication {

/// What a file has of one group.
struct ExportedGroup {
  SnapshotId after;  ///< What its entries follow; index 0: it has all rows of the state instead.
  SnapshotId last;   ///< Up to where the group is there with it.
  friend bool operator==(const ExportedGroup&, const ExportedGroup&) = default;

  [[nodiscard]] bool is_state() const { return after.index == 0; }
};

struct ExportHeader {
  static constexpr std::size_t name_bytes_max = 64;
  /// The header of the secretstream that the content is.
  using StreamHeader = FixedBytes<struct ExportStreamHeaderTag, 24>;

  std::string name;  ///< Of the export: letters, digits and '-'. Its file has no other.
  std::string
      previous;   ///< The export that it goes on from; empty: it has the state of all groups.
  WallTime time;  ///< Of the state, by the exporter's clock.
  NodeId exporter;
  ExchangeKey reader;      ///< Who has its secret half can open `key`.
  seal::SealedSecret key;  ///< Of the content.
  StreamHeader stream;
  std::vector<ExportedGroup> groups;  ///< All of the cluster, from group 0 on.
  friend bool operator==(const ExportHeader&, const ExportHeader&) = default;

  [[nodiscard]] bool is_whole() const { return previous.empty(); }
};

/// With its signature: at most so many bytes.
inline constexpr std::size_t export_header_bytes_max = std::size_t{64} << 10U;

/// Whether it can name an export.
[[nodiscard]] bool is_export_name(std::string_view name);

/// Without a signature. Precondition: its names are some, 1 to `GroupMap::groups_max` groups.
[[nodiscard]] Bytes encode_export_header(const ExportHeader& header);
/// Errors: `message_malformed`, `format_newer`.
[[nodiscard]] Result<ExportHeader> decode_export_header(BytesView bytes);

[[nodiscard]] Bytes sign_export_header(const ExportHeader& header, const seal::SecretKey& seed);
/// Only a directory that `list` names may have signed it.
/// Errors: `message_malformed`, `format_newer`, `identity_unknown`.
[[nodiscard]] Result<ExportHeader> verify_export_header(BytesView signed_header,
                                                        const seal::NodeList& list);

}  // namespace hearth::replication
