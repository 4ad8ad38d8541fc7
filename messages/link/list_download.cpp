#include "messages/link/list_download.hpp"

#include "messages/seal/root_changes.hpp"
#include "messages/seal/wire_bytes.hpp"

namespace hearth::link {
namespace {

constexpr std::string_view download_magic = "HNDD";
constexpr std::size_t download_header_bytes = 14;
constexpr std::size_t download_roots_max = 1024;

}  // namespace

Bytes encode_list_download(const ListDownload& download) {
  // The chain comes last, where releases that do not know it ignore it.
  const auto [changes, list] = seal::split_root_changes(download.signed_list);
  seal::ByteWriter writer(download_header_bytes);
  writer.text(download_magic);
  writer.u16(static_cast<std::uint16_t>(download.roots.size()));
  writer.u64(list.size());
  for (const auto& root : download.roots) {
    writer.bytes(root.view());
  }
  writer.bytes(list);
  writer.bytes(changes);
  return writer.finish();
}

Result<std::optional<ListDownload>> decode_list_download(BytesView received) {
  if (received.size() < download_header_bytes) {
    return std::optional<ListDownload>();
  }
  seal::ByteReader reader(received);
  const bool has_magic = reader.expect(download_magic);
  const std::size_t roots = reader.u16();
  const auto size = reader.u64();
  if (!has_magic || roots > download_roots_max || size > 2 * limits::node_list_bytes_max) {
    return Error{ErrorCode::message_malformed, "the answer is not a node list"};
  }
  ListDownload download;
  for (std::size_t i = 0; i < roots; ++i) {
    download.roots.push_back(reader.fixed<SigningKey>());
  }
  const auto list = reader.take(size);
  if (!reader.good()) {
    return std::optional<ListDownload>();
  }
  const auto rest = received.subspan(download_header_bytes + roots * SigningKey::size + size);
  if (seal::generation_of(list) > 0 || rest.size() > limits::node_list_bytes_max) {
    return Error{ErrorCode::message_malformed, "the answer is not a node list"};
  }
  download.signed_list = seal::with_root_changes(list, rest);
  const bool is_whole = rest.empty() || seal::generation_of(rest) > 0;
  return is_whole ? std::optional(std::move(download)) : std::nullopt;
}

}  // namespace hearth::link
