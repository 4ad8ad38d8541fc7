#pragma once

#include "messages/base/check.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <arpa/inet.h>
#include <array>
#include <functional>
#include <mutex>
#include <string>
#include <sys/socket.h>
#include <thread>
#include <vector>

namespace hearth::store {

/// ScriptedS3 answers requests on loopback with the given texts in turn, and repeats the last one.
/// For an empty text it calls `on_silence` and leaves the connection open without an answer.
class ScriptedS3 {
 public:
  explicit ScriptedS3(
      std::vector<std::string> answers, std::function<void()> on_silence = [] {})
      : answers_(std::move(answers)), on_silence_(std::move(on_silence)) {
    sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    socklen_t size = sizeof address;
    auto* name = reinterpret_cast<sockaddr*>(&address);
    const bool listens = ::bind(listener_.get(), name, size) == 0 &&
                         ::listen(listener_.get(), 8) == 0 &&
                         ::getsockname(listener_.get(), name, &size) == 0;
    HEARTH_CHECK(listens);
    endpoint_ = "http://127.0.0.1:" + std::to_string(ntohs(address.sin_port));
    thread_ = std::jthread([this] { serve(); });
  }
  ~ScriptedS3() { ::shutdown(listener_.get(), SHUT_RDWR); }

  [[nodiscard]] const std::string& endpoint() const { return endpoint_; }
  [[nodiscard]] std::vector<std::string> requests() {
    const std::lock_guard lock(mutex_);
    return requests_;
  }

 private:
  static void send_text(const UniqueFd& to, const std::string& text) {
    ::send(to.get(), text.data(), text.size(), MSG_NOSIGNAL);
  }
  static bool receive_more(const UniqueFd& from, std::string& text) {
    std::array<char, 4096> buffer{};
    const auto count = ::recv(from.get(), buffer.data(), buffer.size(), 0);
    text.append(buffer.data(), count > 0 ? static_cast<std::size_t>(count) : 0);
    return count > 0;
  }
  static std::string receive_request(const UniqueFd& from) {
    std::string text;
    while (text.find("\r\n\r\n") == std::string::npos && receive_more(from, text)) {
    }
    if (text.find("Expect: 100") != std::string::npos) {
      send_text(from, "HTTP/1.1 100 Continue\r\n\r\n");
    }
    const auto length = text.find("Content-Length: ");
    const auto end = text.find("\r\n\r\n") + 4 +
                     (length == std::string::npos ? 0 : std::stoul(text.substr(length + 16)));
    while (text.size() < end && receive_more(from, text)) {
    }
    return text;
  }
  void serve() {
    std::vector<UniqueFd> silent;
    while (UniqueFd client{::accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC)}) {
      auto request = receive_request(client);
      const std::lock_guard lock(mutex_);
      const auto& answer = answers_[std::min(requests_.size(), answers_.size() - 1)];
      requests_.push_back(std::move(request));
      send_text(client, answer);
      if (answer.empty()) {
        silent.push_back(std::move(client));
        on_silence_();
      }
    }
  }

  std::vector<std::string> answers_;
  std::function<void()> on_silence_;
  UniqueFd listener_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::string endpoint_;
  std::mutex mutex_;
  std::vector<std::string> requests_;
  std::jthread thread_;
};

}  // namespace hearth::store
