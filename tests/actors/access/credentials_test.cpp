#include "actors/access/credentials.hpp"

#include "messages/seal/aes_block.hpp"

#include <gtest/gtest.h>

namespace hearth::home {

/// Apps store these values. They were computed from the format's page, with Python and openssl.
TEST(Credentials, WhatATvAppHoldsNeverChanges) {
  const CredentialKey key(seal::Identity{});
  const Grant grant{.id = GrantId{{1}}, .kind = GrantKind::app_password, .created_at_ms = 2};
  const seal::AesBlock cipher(key.item_key(grant), seal::AesBlock::Direction::encrypt);
  EXPECT_EQ(key.server_id(), "75d29aa26d52347af533abf05c3c539f");
  EXPECT_EQ(key.app_token(grant),
            "01000000000000000000000000000000d3b19a2ebfebce8b16895e9a2ad1043b");
  EXPECT_EQ(to_hex(cipher.apply({3})), "8ab5990e9a913b7f41f6086fed6051be");
}

TEST(Credentials, ALinkThatHasLostItsFlagRefusesTheUrlThatHidOriginals) {
  const CredentialKey key(seal::Identity{});
  Grant link{.id = GrantId{{1}}, .kind = GrantKind::link, .hides_originals = true};
  const auto secret = key.secret_of(link);
  EXPECT_TRUE(key.proves(link, secret, {}));
  link.hides_originals = false;
  EXPECT_FALSE(key.proves(link, secret, {}));
}

}  // namespace hearth::home
