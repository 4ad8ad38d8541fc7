#pragma once

#include "actors/replication/operator_desk.hpp"
#include "messages/base/health_check.hpp"
#include "messages/base/result.hpp"
#include "nodes/common/process/order_desk.hpp"

#include <filesystem>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>

namespace hearth::cli {

/// Where `hearth cluster` finds a directory: its `OrderDesk`, at which an order is an encoded
/// `OperatorOrder`, and its answer an `OperatorAnswer`.
class OperatorSocket final {
 public:
  static constexpr const char* name = OrderDesk::socket_name;
  /// An order in plain text. Its answer is this line, then a line for each problem, which begins
  /// with the name of its check and a tab.
  static constexpr std::string_view checks_order = "checks\n";
  /// A problem that begins with this leaves the cluster healthy.
  static constexpr std::string_view warning_prefix = "warning: ";

  /// Who carries out what. Both outlive the socket.
  struct Ports {
    /// Hands a request to the directory's actors and returns at once.
    std::function<void(replication::OperatorRequest)> post;
    /// Obeys a `CopyLog`, on the socket's thread; other orders wait meanwhile.
    std::function<Result<void>()> copy_log;
    /// What no survey of a group shows. Called on the socket's thread.
    std::function<HealthChecks()> checks = [] { return HealthChecks(); };
  };

  /// Errors: those of `OrderDesk::serve`.
  [[nodiscard]] static Result<std::unique_ptr<OperatorSocket>> serve(
      const std::filesystem::path& data, Ports ports);

  /// From the actors. Any thread; never blocks. An answer that comes too late is dropped.
  void answer(const replication::OperatorReply& reply);

 private:
  explicit OperatorSocket(std::unique_ptr<OrderDesk> desk) : desk_(std::move(desk)) {}

  std::unique_ptr<OrderDesk> desk_;
};

}  // namespace hearth::cli
