#include "actors/replication/export_pieces.hpp"

#include "actors/replication/group_rows.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"

#include <cstdint>
#include <utility>

namespace hearth::replication {

namespace {

using Length = std::uint32_t;
constexpr std::size_t piece_header_bytes = 5;  // group 4 | is last 1

static_assert(limits::snapshot_chunk_bytes_max + piece_header_bytes + seal::stream_tag_bytes <=
              export_frame_bytes_max);

void put_length(Bytes& bytes, std::size_t length) {
  const auto at = bytes.size();
  bytes.resize(at + sizeof(Length));
  put_le(&bytes[at], static_cast<Length>(length));
}

Bytes digest_of(const ExportHeader& header) {
  Bytes digest(32);
  seal::digest_into(digest, encode_export_header(header));
  return digest;
}

}  // namespace

Bytes encode(const ExportPiece& piece) {
  Bytes bytes(piece_header_bytes);
  bytes.reserve(piece_header_bytes + piece.bytes.size());
  put_le(bytes.data(), static_cast<std::uint32_t>(piece.group));
  bytes[4] = piece.is_last ? 1 : 0;
  bytes.insert(bytes.end(), piece.bytes.begin(), piece.bytes.end());
  return bytes;
}

Result<ExportPiece> decode_piece(BytesView bytes) {
  if (bytes.size() < piece_header_bytes || bytes[4] > 1) {
    return Error{ErrorCode::message_malformed, "a piece of an export is damaged"};
  }
  const auto rest = bytes.subspan(piece_header_bytes);
  return ExportPiece{GroupId{get_le<std::uint32_t>(bytes.data())}, bytes[4] == 1,
                     Bytes(rest.begin(), rest.end())};
}

void add_entry(Bytes& entries, const Entry& entry) {
  const auto bytes = encode(entry);
  put_length(entries, bytes.size());
  entries.insert(entries.end(), bytes.begin(), bytes.end());
}

Result<std::vector<Entry>> decode_entries(BytesView bytes, Index first) {
  std::vector<Entry> entries;
  while (!bytes.empty()) {
    if (bytes.size() < sizeof(Length) ||
        bytes.size() - sizeof(Length) < get_le<Length>(bytes.data())) {
      return Error{ErrorCode::message_malformed, "a piece of an export ends within an entry"};
    }
    const std::size_t length = get_le<Length>(bytes.data());
    auto entry =
        decode_entry(entry_key(first + entries.size()), bytes.subspan(sizeof(Length), length));
    if (!entry) {
      return Error{ErrorCode::message_malformed, entry.error().detail};
    }
    entries.push_back(std::move(entry.value()));
    bytes = bytes.subspan(sizeof(Length) + length);
  }
  return entries;
}

ExportSealer::ExportSealer(ExportHeader header, const seal::Identity& exporter,
                           const ExchangeKey& reader)
    : key_(seal::random_secret()), stream_(key_) {
  header.exporter = exporter.id;
  header.reader = reader;
  header.key = seal::seal_secret(key_, reader);
  header.stream = *ExportHeader::StreamHeader::from(stream_.header());
  bound_to_ = digest_of(header);
  const auto signed_header = sign_export_header(header, exporter.signing_seed);
  put_length(begin_, signed_header.size());
  begin_.insert(begin_.end(), signed_header.begin(), signed_header.end());
}

Bytes ExportSealer::add(const ExportPiece& piece) {
  Bytes frame;
  stream_.seal(frame, encode(piece), bound_to_, false);
  return frame;
}

Bytes ExportSealer::end() {
  Bytes frame;
  stream_.seal(frame, encode(ExportPiece{}), bound_to_, true);
  return frame;
}

Result<ExportOpener> ExportOpener::open(const ExportHeader& header, const seal::Identity& own) {
  const auto key = seal::open_secret(header.key, own);
  if (!key) {
    return key.error();
  }
  return ExportOpener(seal::StreamOpener(key.value(), header.stream.view()), digest_of(header));
}

Result<ExportPiece> ExportOpener::open(BytesView frame) {
  const auto opened = stream_.open(frame, bound_to_);
  return opened ? decode_piece(opened.value().plain) : opened.error();
}

}  // namespace hearth::replication
