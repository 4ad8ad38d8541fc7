#include "nodes/launch/tls_tools.hpp"

#include "nodes/common/http/public_server.hpp"
#include "nodes/common/support/files/temporary_folder.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <gtest/gtest.h>

namespace hearth::cli::up {
namespace {

/// A new certificate for "localhost", and its key.
std::pair<std::string, std::string> new_loopback_pems() {
  const auto folder = TemporaryFolder::create();
  const auto& path = folder.value().path();
  EXPECT_TRUE(write_loopback_certificate(path / "certificate", path / "key"));
  return {read_text_file(path / "certificate", 4096).value(),
          read_text_file(path / "key", 4096).value()};
}

TEST(FetchHttps, TrustsOnlyTheGivenRootAndName) {
  const auto [root, key] = new_loopback_pems();
  http::PublicServerOptions options;
  options.site.is_open_to_all = true;
  options.certificate = http::TlsCertificate::parse(root + key).value();
  options.handler = [](const http::ExchangePtr& exchange) {
    exchange->respond({exchange->request().path == "/" ? 200U : 404U, {}, "hello"});
  };
  http::EventLoop loop;
  http::PublicServer server(loop, options);
  const seal::Endpoint address{"127.0.0.1", server.listen("127.0.0.1", 0).value()};
  loop.start();
  const auto outcome = [&](const char* host, const std::string& trusted, const char* path) {
    const auto answer = fetch_https({address, host, trusted}, path);
    return answer ? answer.value()
                  : std::string(name_of(answer.error().code)) + ": " + answer.error().detail;
  };
  EXPECT_EQ(outcome("localhost", root, "/"), "hello");
  EXPECT_EQ(outcome("localhost", root, "/none"),
            "unreachable: the answer was 'HTTP/1.1 404 Not Found'");
  EXPECT_EQ(outcome("localhost", "", "/"), "certificate_invalid: the CA file holds no certificate");
  EXPECT_EQ(outcome("localhost", new_loopback_pems().first, "/"),
            "certificate_invalid: self-signed certificate");
  EXPECT_EQ(outcome("other.localhost", root, "/"), "certificate_invalid: hostname mismatch");
  loop.stop();
}

}  // namespace
}  // namespace hearth::cli::up
