#include "nodes/common/support/text/gzip.hpp"

#include "messages/base/little_endian.hpp"

#define ZLIB_CONST
#include <zlib.h>

namespace hearth {

namespace {

constexpr int gzip_window_bits = 16 + MAX_WBITS;
constexpr int memory_level = 8;
constexpr std::size_t size_field_bytes = 4;

Error no_gzip() {
  return {ErrorCode::object_damaged, "it is not a whole gzip file of the expected size"};
}

}  // namespace

Result<Bytes> gzip(std::string_view text) {
  z_stream stream{};
  if (::deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzip_window_bits, memory_level,
                     Z_DEFAULT_STRATEGY) != Z_OK) {
    return Error{ErrorCode::overloaded, "no memory to compress"};
  }
  Bytes member(::deflateBound(&stream, text.size()));
  stream.next_in = reinterpret_cast<const Bytef*>(text.data());
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = member.data();
  stream.avail_out = static_cast<uInt>(member.size());
  const bool is_whole = ::deflate(&stream, Z_FINISH) == Z_STREAM_END;
  member.resize(stream.total_out);
  ::deflateEnd(&stream);
  return is_whole ? Result<Bytes>(std::move(member))
                  : Error{ErrorCode::overloaded, "the text could not be compressed"};
}

Result<std::string> gunzip(BytesView member, std::size_t bytes_max) {
  if (member.size() < size_field_bytes) {
    return no_gzip();
  }
  // A member ends with the size of its text, which zlib verifies.
  const auto size = get_le<std::uint32_t>(member.last(size_field_bytes).data());
  z_stream stream{};
  if (size > bytes_max || ::inflateInit2(&stream, gzip_window_bits) != Z_OK) {
    return no_gzip();
  }
  std::string text(size, '\0');
  stream.next_in = member.data();
  stream.avail_in = static_cast<uInt>(member.size());
  stream.next_out = reinterpret_cast<Bytef*>(text.data());
  stream.avail_out = size;
  const bool is_whole =
      ::inflate(&stream, Z_FINISH) == Z_STREAM_END && stream.avail_in == 0 && stream.avail_out == 0;
  ::inflateEnd(&stream);
  return is_whole ? Result<std::string>(std::move(text)) : no_gzip();
}

}  // namespace hearth
