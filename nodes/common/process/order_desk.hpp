#pragma once
// Where the operator's commands find a node of their user: the unix socket `operator.sock` in its
// data folder, mode 0600. What an order says, and to whom it goes, is the role's business.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/network/order_socket.hpp"

#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

namespace hearth::cli {

/// One order after the other, on a thread of its own, which waits for the actors' answer.
class OrderDesk final {
 public:
  static constexpr const char* socket_name = "operator.sock";

  /// How a role reads orders. Both are called on the desk's thread and outlive it.
  struct Role {
    /// Hands an order to the node's actors and returns at once, or says what is wrong with it. An
    /// answer where there is one already: the order was carried out by the desk's thread.
    std::function<Result<std::optional<std::string>>(std::uint64_t id, std::string_view order)>
        post;
    /// The answer where there is no other.
    std::function<std::string(const Error& why)> refuse;
  };

  /// Errors: `not_readable`, `disk_failed`; the detail names the path.
  [[nodiscard]] static Result<std::unique_ptr<OrderDesk>> serve(const std::filesystem::path& data,
                                                                Role role);
  OrderDesk(const OrderDesk&) = delete;
  OrderDesk& operator=(const OrderDesk&) = delete;
  ~OrderDesk();

  /// From the actors. Any thread; never blocks. An answer that comes too late is dropped.
  void answer(std::uint64_t id, std::string text);

 private:
  OrderDesk(OrderSocket orders, UniqueFd stop, Role role);
  void run();
  [[nodiscard]] std::string obey(std::string_view order);

  OrderSocket orders_;
  UniqueFd stop_;
  Role role_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  std::uint64_t id_ = 0;  ///< Of the order that waits, or waited last.
  std::optional<std::string> answer_;
  std::thread thread_;
};

}  // namespace hearth::cli
