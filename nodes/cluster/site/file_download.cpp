#include "nodes/cluster/site/file_download.hpp"

#include "nodes/common/http/byte_range.hpp"
#include "nodes/common/http/conditions.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <fcntl.h>
#include <unistd.h>
#include <utility>

namespace hearth::site {
namespace {

constexpr std::uint64_t download_chunk_bytes = 128U << 10U;

void send_rest(const http::ExchangePtr& exchange, const std::shared_ptr<UniqueFd>& file,
               http::ByteRange rest) {
  Bytes chunk(std::min(rest.length, download_chunk_bytes));
  const auto got = ::pread(file->get(), chunk.data(), chunk.size(), static_cast<off_t>(rest.first));
  if (std::cmp_not_equal(got, chunk.size())) {
    return exchange->abort();
  }
  rest = {rest.first + chunk.size(), rest.length - chunk.size()};
  exchange->write(std::move(chunk), [exchange, file, rest] {
    if (rest.length > 0) {
      send_rest(exchange, file, rest);
    }
  });
}

}  // namespace

void send_download(const http::ExchangePtr& exchange, const Repository& repository,
                   const IndexedFile& file) {
  const auto& request = exchange->request();
  const auto opened = std::make_shared<UniqueFd>(
      ::open((repository.folder / file.sha256).c_str(), O_RDONLY | O_CLOEXEC));
  if (!*opened) {
    return exchange->respond(http::problem(503, "unavailable", "Try again in a moment."));
  }
  const auto etag = '"' + file.sha256 + '"';
  http::Response head;
  head.fields.set("ETag", etag);
  head.fields.set("Accept-Ranges", "bytes");
  head.fields.set("Cache-Control", "no-cache");
  head.fields.set("Content-Type", file.path.ends_with(".deb")
                                      ? "application/vnd.debian.binary-package"
                                      : "application/octet-stream");
  if (const auto condition = http::evaluate_conditions(request.fields, etag);
      condition != http::Condition::proceed) {
    head.status = condition == http::Condition::not_modified ? 304 : 412;
    return exchange->respond(std::move(head));
  }
  const bool may_be_partial =
      http::if_range_holds(request.fields.find("if-range").value_or(etag), etag);
  const auto choice = http::choose_range(
      may_be_partial ? request.fields.find("range").value_or("") : "", file.bytes);
  if (std::holds_alternative<http::RangeUnsatisfiable>(choice)) {
    head.status = 416;
    head.fields.set("Content-Range", http::unsatisfied_range(file.bytes));
    return exchange->respond(std::move(head));
  }
  http::ByteRange range{0, file.bytes};
  if (const auto* part = std::get_if<http::ByteRange>(&choice)) {
    range = *part;
    head.status = 206;
    head.fields.set("Content-Range", http::content_range(range, file.bytes));
  }
  exchange->mark_authenticated();  // A package is larger than a stranger's allowance.
  const bool has_body = request.method != "HEAD" && range.length > 0;
  exchange->begin(std::move(head), range.length);
  if (has_body) {
    send_rest(exchange, opened, range);
  }
}

}  // namespace hearth::site
