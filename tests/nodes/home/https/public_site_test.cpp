// Public URLs, addresses, and which requests a public server admits.

#include "nodes/common/http/public_site.hpp"

#include <gtest/gtest.h>

#include <random>

namespace hearth::http {
namespace {

AddressRange range(std::string_view text) {
  return AddressRange::parse(text).value();
}

PublicSite site_behind_proxy() {
  return {{"music.example", 8443}, {range("127.0.0.0/8"), range("10.1.0.0/16")}, {"/rest/"}};
}

Request request_from(std::string peer, std::string host, std::string path = "/") {
  Request request;
  request.peer = std::move(peer);
  request.host = std::move(host);
  request.path = std::move(path);
  return request;
}

unsigned verdict_on(Request request) {
  return site_behind_proxy().admit(request).value_or(Refusal{200, "", ""}).status;
}

TEST(PublicUrl, IsReadAsPeopleTypeIt) {
  for (const char* text : {"https://music.example", " HTTPS://Music.Example/ ", "music.example",
                           "music.example.:443", "https://music.example/#/"}) {
    EXPECT_EQ(PublicUrl::parse(text).value().text(), "https://music.example") << text;
  }
  EXPECT_EQ(PublicUrl::parse("https://[2001:DB8::1]:8443/").value().text(),
            "https://[2001:db8::1]:8443");
  for (const char* text : {"", "https://", "http://music.example", "https://example.org/music",
                           "https://a@b.example", "a.example:0", "a.example:65536", "*.example"}) {
    EXPECT_FALSE(PublicUrl::parse(text)) << text;
  }
}

TEST(AddressRange, CountsAnIpv6NetworkAsOneSource) {
  EXPECT_EQ(range("2001:db8:1:2:3:4:5:6").source().address(), "2001:db8:1:2::");
  EXPECT_EQ(range("::ffff:192.0.2.7").source().address(), "192.0.2.7");
  EXPECT_TRUE(range("172.16.0.0/12").contains(range("172.31.255.255")));
  EXPECT_FALSE(range("172.16.0.0/12").contains(range("172.32.0.0")));
  EXPECT_FALSE(range("0.0.0.0/0").contains(range("2001:db8::1")));
  for (const char* text : {"", "proxy", "1", "10.0.0.0/33", "10.0.0.0/", "::/129", "10.0.0/8"}) {
    EXPECT_FALSE(AddressRange::parse(text)) << text;
  }
}

TEST(PublicSite, ServesOnlyItsOwnHostAndOrigin) {
  EXPECT_EQ(verdict_on(request_from("192.0.2.7", "Music.Example:8443")), 200U);
  EXPECT_EQ(verdict_on(request_from("192.0.2.7", "music.example")), 421U);
  EXPECT_EQ(verdict_on(request_from("192.0.2.7", "localhost:8443")), 421U);
  EXPECT_EQ(verdict_on(request_from("192.0.2.7", "https://music.example:8443")), 400U);
  for (const char* origin : {"https://other.music.example:8443", "http://music.example:8443",
                             "https://music.example", "null"}) {
    auto request = request_from("192.0.2.7", "music.example:8443", "/api/v1/session");
    request.fields.add("origin", origin);
    EXPECT_EQ(verdict_on(request), 403U) << origin;
    request.path = "/rest/ping";
    EXPECT_EQ(verdict_on(request), 200U) << origin;
  }
}

TEST(PublicSite, AcceptsTheHostsThatProxiesWriteButNoForeignName) {
  EXPECT_EQ(verdict_on(request_from("127.0.0.1", "music.example")), 200U);
  EXPECT_EQ(verdict_on(request_from("127.0.0.1", "127.0.0.1:24376")), 200U);
  EXPECT_EQ(verdict_on(request_from("127.0.0.1", "rebound.example:24376")), 421U);
}

TEST(PublicSite, BelievesForwardedForOnlyAsFarAsProxiesWroteIt) {
  const auto client = [](const char* peer, const char* forwarded) {
    auto request = request_from(peer, "music.example:8443");
    request.fields.add("x-forwarded-for", forwarded);
    EXPECT_FALSE(site_behind_proxy().admit(request));
    return request.peer;
  };
  EXPECT_EQ(client("192.0.2.7", "198.51.100.1"), "192.0.2.7");
  EXPECT_EQ(client("127.0.0.1", "198.51.100.1, 192.0.2.7"), "192.0.2.7");
  EXPECT_EQ(client("127.0.0.1", "198.51.100.1, 192.0.2.7:5000, 10.1.2.3"), "192.0.2.7");
  EXPECT_EQ(client("127.0.0.1", "[2001:db8::7]:5000"), "2001:db8::7");
  EXPECT_EQ(client("127.0.0.1", "192.0.2.7, unknown"), "127.0.0.1");
}

TEST(PublicUrl, WhatIsReadOfRandomTextReadsBackTheSame) {
  constexpr std::array pieces{"https://", "a",   "B", ".", ":", "/", "[",       "]",
                              "::1",      "443", "8", " ", "#", "%", "1.2.3.4", "\xFF"};
  std::mt19937 random(22);
  int accepted = 0;
  for (int round = 0; round < 20'000; ++round) {
    std::string text;
    for (auto left = random() % 6; left > 0; --left) {
      text += pieces.at(random() % pieces.size());
    }
    if (const auto url = PublicUrl::parse(text)) {
      ++accepted;
      const auto again = PublicUrl::parse(url.value().text());
      ASSERT_TRUE(again && again.value() == url.value()) << text;
    }
    if (const auto address = AddressRange::parse(text)) {
      ASSERT_TRUE(address->contains(range(address->address()))) << text;
    }
  }
  EXPECT_GT(accepted, 500);
}

}  // namespace
}  // namespace hearth::http
