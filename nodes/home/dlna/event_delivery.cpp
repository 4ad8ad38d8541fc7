#include "nodes/home/dlna/event_delivery.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <cstddef>
#include <fcntl.h>
#include <fmt/format.h>
#include <utility>

namespace hearth::dlna {

namespace {

constexpr std::size_t callback_bytes_max = 512;
constexpr Millis delivery_deadline{5000};

class Delivery : public std::enable_shared_from_this<Delivery> {
 public:
  Delivery(http::EventLoop& loop, std::string request)
      : text_(std::move(request)),
        socket_(loop.context()),
        timer_(loop.after(delivery_deadline, [this] { close(); })) {}

  void start(const EventCallback& callback) {
    boost::system::error_code ignored;
    socket_.async_connect(
        {boost::asio::ip::make_address_v4(callback.address, ignored), callback.port},
        then(&Delivery::send));
    ::fcntl(socket_.native_handle(), F_SETFD, FD_CLOEXEC);
  }

  void close() {
    boost::system::error_code ignored;
    socket_.close(ignored);
    timer_.reset();
  }

 private:
  struct Continuation {
    std::shared_ptr<Delivery> self;
    void (Delivery::*next)();
    void operator()(const boost::system::error_code& error, std::size_t = 0) const {
      error ? self->close() : (*self.*next)();
    }
  };

  Continuation then(void (Delivery::*next)()) { return {shared_from_this(), next}; }
  void send() {
    boost::asio::async_write(socket_, boost::asio::buffer(text_), then(&Delivery::drain));
  }
  void drain() {
    boost::asio::async_read(socket_, boost::asio::buffer(text_), then(&Delivery::close));
  }

  std::string text_;
  boost::asio::ip::tcp::socket socket_;
  std::shared_ptr<void> timer_;
};

}  // namespace

std::optional<EventCallback> parse_callback(std::string_view header, std::string_view subscriber) {
  const auto prefix = fmt::format("<http://{}", subscriber);
  auto urls = split(header, '>');
  urls.pop_back();
  for (auto url : urls) {
    url = http::trimmed(url);
    if (!url.starts_with(prefix) || url.size() > callback_bytes_max ||
        std::any_of(url.begin(), url.end(), [](char c) { return c <= ' ' || c > '~'; })) {
      continue;
    }
    url.remove_prefix(prefix.size());
    const auto slash = std::min(url.find('/'), url.size());
    const auto port = slash == 0             ? 80
                      : url.starts_with(':') ? parse_number(url.substr(1, slash - 1)).value_or(0)
                                             : 0;
    if (port != 0 && port <= UINT16_MAX) {
      return EventCallback{std::string(subscriber), static_cast<std::uint16_t>(port),
                           std::string(slash == url.size() ? "/" : url.substr(slash))};
    }
  }
  return std::nullopt;
}

std::shared_ptr<void> deliver_event(http::EventLoop& loop, const EventCallback& callback,
                                    std::string request) {
  const auto delivery = std::make_shared<Delivery>(loop, std::move(request));
  delivery->start(callback);
  return {delivery.get(), [delivery](void*) { delivery->close(); }};
}

}  // namespace hearth::dlna
