// What an edge reads: ClientHellos, the names of homes, and its permit.

#include "actors/edge/client_hello.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/edge_permit.hpp"
#include "tests/support/client_hellos.hpp"
#include "tests/support/golden_file.hpp"
#include "tests/support/identities.hpp"

#include <gtest/gtest.h>

#include <random>

namespace hearth::test {
namespace {

using edge::ClientHello;
using edge::ClientHelloReader;
using hearth::testing::identity_of;

Result<std::optional<ClientHello>> read_in_segments(BytesView bytes, std::size_t segment) {
  ClientHelloReader reader;
  Result<std::optional<ClientHello>> read = std::optional<ClientHello>();
  while (read && !read.value() && !bytes.empty()) {
    const auto part = bytes.first(std::min({segment, bytes.size(), reader.room()}));
    read = reader.feed(part);
    bytes = bytes.subspan(part.size());
  }
  return read;
}

ErrorCode refusal_of(const Bytes& bytes) {
  const auto read = read_in_segments(bytes, 1000);
  return read ? ErrorCode::none : read.error().code;
}

TEST(ClientHelloReader, ReadsTheSameInAnySegmentsAndRecords) {
  std::mt19937 random(1);
  for (int round = 0; round < 300; ++round) {
    const bool is_acme = random() % 2 == 0;
    const auto hello = hello_with(padding_extension(random() % 2500) + name_extension("A.Test.") +
                                      alpn_extension({"h2", is_acme ? "acme-tls/1" : "acme-tls/2"}),
                                  1 + random() % (round % 2 == 0 ? 9 : 3000));
    const auto segment = 1 + random() % (round % 3 == 0 ? 3 : 1500);
    const auto read = read_in_segments(hello, segment);
    ASSERT_TRUE(read) << round;
    EXPECT_EQ(read.value(), (ClientHello{"a.test", is_acme})) << round;
    const auto early = read_in_segments(BytesView(hello).first(hello.size() - 1), segment);
    EXPECT_TRUE(early && !early.value()) << round;
  }
}

TEST(ClientHelloReader, KeepsWhatFollowsTheHello) {
  const auto sent = hello_with(name_extension("a.test")) + Bytes{20, 3, 3, 0, 1, 1};
  ClientHelloReader reader;
  EXPECT_TRUE(reader.feed(sent).value());
  EXPECT_EQ(reader.received(), sent);
}

TEST(ClientHelloReader, TakesAHelloWithoutAName) {
  EXPECT_EQ(read_in_segments(hello_with({}), 9).value(), ClientHello{});
}

TEST(ClientHelloReader, RefusesWhatIsNoHelloAtOnce) {
  EXPECT_EQ(refusal_of({'G'}), ErrorCode::message_malformed);
  EXPECT_EQ(refusal_of({22, 2}), ErrorCode::message_malformed);
  EXPECT_EQ(refusal_of({22, 3, 1, 0, 0}), ErrorCode::message_malformed);
  EXPECT_EQ(refusal_of({22, 3, 1, 0, 1, 2}), ErrorCode::message_malformed);
  EXPECT_EQ(refusal_of(hello_with({0, 0, 0, 9, 1})), ErrorCode::message_malformed);
}

TEST(ClientHelloReader, RefusesTwoNames) {
  EXPECT_EQ(refusal_of(hello_with(name_extension("a.test") + name_extension("b.test"))),
            ErrorCode::message_malformed);
}

TEST(ClientHelloReader, BoundsWhatItHolds) {
  EXPECT_EQ(refusal_of({22, 3, 1, 0x40, 1}), ErrorCode::frame_oversized);
  EXPECT_EQ(refusal_of({22, 3, 1, 0, 4, 1, 1, 0, 0}), ErrorCode::frame_oversized);
  EXPECT_EQ(refusal_of(hello_with(padding_extension(5000), 1)), ErrorCode::frame_oversized);
  EXPECT_EQ(refusal_of(hello_with(padding_extension(16'000))), ErrorCode::none);
}

TEST(HomeName, IsTheBase32OfTheFirstHalfOfTheId) {
  const std::string text = "foobarfoobarfoob and the rest...";
  const auto home = *NodeId::from(Bytes(text.begin(), text.end()));
  EXPECT_EQ(edge::url_of(home, {"a.test", 443}), "https://mzxw6ytbojtg633cmfzgm33pmi.a.test");
  EXPECT_EQ(edge::url_of(home, {"a.test", 8443}), "https://mzxw6ytbojtg633cmfzgm33pmi.a.test:8443");
}

TEST(HomeName, LeadsBackToItsLabelOnlyBelowTheDomain) {
  for (std::uint8_t number = 1; number < 50; ++number) {
    const auto home = identity_of(number).id;
    auto name = edge::host_name_of(home, "a.test");
    EXPECT_EQ(edge::label_in(name, "a.test"), edge::label_of(home));
    EXPECT_FALSE(edge::label_in(name, "b.test"));
    EXPECT_FALSE(edge::label_in(name, "test"));
    EXPECT_FALSE(edge::label_in("x." + name, "a.test"));
    name[edge::label_characters - 1] = 'b';  // Its padding bits are not zero.
    EXPECT_FALSE(edge::label_in(name, "a.test"));
  }
}

TEST(HomeName, NeedsADomainThatACertificateCanName) {
  EXPECT_TRUE(edge::is_domain("homes.example-1.org"));
  for (const auto* wrong : {"", "a..b", ".a", "a.", "-a.b", "A.b", "a_b.c", "*.a.b", "10.0.0.1",
                            "a-name-that-is-much-too-long.example.org"}) {
    EXPECT_FALSE(edge::is_domain(wrong)) << wrong;
  }
}

TEST(EdgePermit, HoldsOnlyUnchangedForItsEdgeAndWhileItsIssuerIsListed) {
  const auto issuer = identity_of(1);
  const auto holder = identity_of(2).id;
  seal::NodeList nodes;
  nodes.nodes.push_back({issuer.keys, Role::directory, "eu", {}, {}, true});
  const auto permit = seal::sign_edge_permit(holder, {"homes.test", 8443}, issuer);
  EXPECT_EQ(to_hex(permit), to_hex(hearth::testing::read_golden("seal/edge_permit.hex")["permit"]));
  EXPECT_EQ(seal::verify_edge_permit(permit, holder, nodes).value(),
            (seal::EdgePermit{issuer.id, holder, {"homes.test", 8443}}));
  EXPECT_FALSE(seal::verify_edge_permit(permit, identity_of(3).id, nodes));
  EXPECT_FALSE(seal::verify_edge_permit(permit, holder, {}));
  for (std::size_t at = 0; at < permit.size(); ++at) {
    auto changed = permit;
    changed[at] ^= 1U;
    EXPECT_FALSE(seal::verify_edge_permit(changed, holder, nodes)) << at;
    EXPECT_FALSE(seal::verify_edge_permit(BytesView(permit).first(at), holder, nodes)) << at;
  }
}

}  // namespace
}  // namespace hearth::test
