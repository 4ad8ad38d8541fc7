// The API over a source that is no gateway: no client session, super-peer or account.

#include "nodes/home/api/api_server.hpp"

#include "messages/home/library_question.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/raw_http.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::gateway {
namespace {

constexpr std::string_view song = "the bytes of a song";

struct MemoryStream final : media::MediaStream {
  void taken(std::uint64_t /*bytes*/) override {}
  void cancel() override { cancelled = true; }
  bool cancelled = false;
};

/// A library of one track in memory, for a caller who may only listen.
class MemorySource final : public media::MediaSource {
 public:
  explicit MemorySource(http::EventLoop& loop) : loop_(loop) {
    track_.id = ItemId{{2}};
    track_.kind = home::ItemKind::audio;
    track_.title = "Song";
    track_.mime = "audio/flac";
    track_.size = song.size();
  }

  void homes(media::Reply<client::HomesView> reply) override {
    later(reply, client::HomesView{{{NodeId{{1}}, "Memory", true, {}}}});
  }
  void ask(const NodeId& /*home*/, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override {
    ++questions;
    const auto* query = std::get_if<home::SearchItems>(&question);
    if (std::holds_alternative<home::StartRescan>(question)) {
      later(reply, Error{ErrorCode::not_allowed, ""});
    } else if (std::holds_alternative<home::FindFolder>(question)) {
      later(reply, Error{ErrorCode::folder_unknown, ""});
    } else if (std::holds_alternative<home::ShowScan>(question)) {
      later(reply, home::LibraryAnswer(home::ScanShown{}));
    } else if (query != nullptr && query->query != track_.title) {
      later(reply, home::LibraryAnswer(home::ItemsPage{}));
    } else {
      later(reply, home::LibraryAnswer(home::ItemsPage{{track_}, ""}));
    }
  }

  std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                           media::StreamConsumer& consumer) override {
    auto stream = std::make_shared<MemoryStream>();
    const auto step = [this, stream](const auto& tell) {
      loop_.post([stream, tell] {
        if (!stream->cancelled) {
          tell();
        }
      });
    };
    const home::StreamHeader header{0, track_.version, track_.size, fetch.offset, track_.mime};
    const auto part = song.substr(0, fetch.end == 0 ? song.size() : fetch.end).substr(fetch.offset);
    step([&consumer, header] { consumer.on_header(header); });
    step([&consumer, part] { consumer.on_media(Bytes(part.begin(), part.end())); });
    step([&consumer] { consumer.on_end(); });
    return stream;
  }

  std::atomic<int> questions = 0;

 private:
  template <class Reply, class Value>
  void later(const Reply& reply, const Value& value) {
    loop_.post([reply, value] { reply(value); });
  }

  http::EventLoop& loop_;
  home::Item track_;
};

class ApiOverMemory : public ::testing::Test {
 protected:
  ApiOverMemory() {
    ApiOptions options;
    options.port = 0;
    options.token = "the-token";
    options.capability_secret = testing::secret_of(9);
    server_ = std::move(ApiServer::listen(loop_, source_, std::move(options)).value());
    server_->serve();
    loop_.start();
  }
  void TearDown() override {
    server_->stop();
    loop_.stop();
  }

  test::Answer ask(const char* method, const std::string& target,
                   const char* lines = "Authorization: Bearer the-token\r\n") {
    return test::RawHttp{server_->port()}.ask(method, target, lines);
  }
  nlohmann::json json(const std::string& target) {
    return nlohmann::json::parse(ask("GET", target).body);
  }
  std::string home_path() {
    return "/api/v1/homes/" + json("/api/v1/homes")["homes"][0]["id"].get<std::string>();
  }

  http::EventLoop loop_;
  MemorySource source_{loop_};
  std::unique_ptr<ApiServer> server_;
};

TEST_F(ApiOverMemory, BrowsesSearchesAndPlays) {
  EXPECT_EQ(json(home_path() + "/search?q=Song")["items"].size(), 1U);
  EXPECT_EQ(json(home_path() + "/search?q=Film")["items"].size(), 0U);
  const auto url = json(home_path() + "/items")["items"][0]["mediaUrl"].get<std::string>();
  const auto path = url.substr(url.find("/media/"));
  EXPECT_EQ(ask("GET", path, "").body, song);
  const auto part = ask("GET", path, "Range: bytes=4-8\r\n");
  EXPECT_EQ(part.status, 206U);
  EXPECT_EQ(part.body, "bytes");
}

TEST_F(ApiOverMemory, AThumbnailCostsNoQuestionToTheLibrary) {
  const auto url = json(home_path() + "/items")["items"][0]["mediaUrl"].get<std::string>();
  const int before = source_.questions;
  EXPECT_EQ(ask("GET", url.substr(url.find("/media/")) + "/thumbnail.jpg", "").body, song);
  EXPECT_EQ(source_.questions, before);
}

TEST_F(ApiOverMemory, PassesOnWhatTheSourceRefusesItsCaller) {
  EXPECT_EQ(ask("GET", home_path() + "/scan").status, 200U);
  EXPECT_EQ(ask("POST", home_path() + "/rescan").status, 403U);
  EXPECT_EQ(json(home_path() + "/folder?path=Films")["code"], "folder_unknown");
}

TEST_F(ApiOverMemory, HasThePageAndTheAccessCheckButNoAccountRoutes) {
  EXPECT_EQ(ask("GET", "/").status, 200U);
  EXPECT_EQ(ask("GET", "/api/v1/homes", "").status, 401U);
  EXPECT_EQ(ask("GET", "/api/v1/devices").status, 404U);
}

}  // namespace
}  // namespace hearth::gateway
