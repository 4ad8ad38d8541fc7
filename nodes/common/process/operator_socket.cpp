#include "nodes/common/process/operator_socket.hpp"

#include "messages/envelope/codec.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::cli {

namespace {

std::string text_of(const replication::OperatorAnswer& answer) {
  auto bytes = encode(answer);
  if (bytes.size() > order_bytes_max) {
    bytes = encode(replication::OperatorAnswer{
        Error{ErrorCode::limit_reached, "the answer is larger than the 64 KiB of a packet"}});
  }
  return {bytes.begin(), bytes.end()};
}

std::string problem_lines(const HealthChecks& checks) {
  std::string text(OperatorSocket::checks_order);
  for (const auto& check : checks) {
    const auto name = check.name + "\t";
    for (const auto& problem : check.problems) {
      if (text.size() + name.size() + problem.size() < order_bytes_max) {
        text += name + problem + "\n";
      }
    }
  }
  return text;
}

}  // namespace

Result<std::unique_ptr<OperatorSocket>> OperatorSocket::serve(const std::filesystem::path& data,
                                                              Ports ports) {
  const auto read = [ports = std::move(ports)](
                        std::uint64_t id,
                        std::string_view text) -> Result<std::optional<std::string>> {
    if (text == checks_order) {
      return std::optional(problem_lines(ports.checks()));
    }
    auto order = decode<replication::OperatorOrder>(
        {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()});
    if (!order) {
      return order.error();
    }
    if (std::holds_alternative<replication::CopyLog>(order.value().what)) {
      const auto copied = ports.copy_log();
      return copied ? std::optional(text_of({.what = replication::LogCopied{}}))
                    : Result<std::optional<std::string>>(copied.error());
    }
    ports.post({id, std::move(order.value())});
    return std::optional<std::string>();
  };
  auto desk =
      OrderDesk::serve(data, {read, [](const Error& why) { return text_of({.what = why}); }});
  if (!desk) {
    return desk.error();
  }
  return std::unique_ptr<OperatorSocket>(new OperatorSocket(std::move(desk.value())));
}

void OperatorSocket::answer(const replication::OperatorReply& reply) {
  desk_->answer(reply.id, text_of(reply.answer));
}

}  // namespace hearth::cli
