#include "nodes/drills/stress/households.hpp"

#include "messages/seal/digest.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::stress {

Households::Households(const Plan& plan, const seal::SecretKey& secret,
                       std::optional<seal::SignUpSecret> invitation,
                       std::vector<std::string> regions)
    : homes_(plan.homes),
      clients_(plan.clients),
      secret_(secret),
      invitation_(invitation),
      regions_(std::move(regions)) {}

seal::SecretKey Households::derive(const std::string& label) const {
  return seal::SecretKey(seal::mac(secret_, Bytes(label.begin(), label.end())).bytes);
}

Device Households::device(const std::string& kind, std::uint32_t home, std::size_t number) const {
  const auto label = fmt::format("hearth stress 1: {} of {}", kind, home);
  return {seal::Identity::from_secrets(derive(label + ", signing"), derive(label + ", exchange")),
          regions_[home % regions_.size()], number};
}

Device Households::client_device(std::uint32_t number) const {
  return device(fmt::format("client {}", number / homes_), number % homes_, homes_ + number);
}

std::vector<client::Wish> Households::wishes(std::uint32_t home) const {
  using directory::DeviceKind;
  const auto manager = owner_device(home).identity;
  std::vector<client::Wish> wishes;
  wishes.emplace_back(client::CreateAccount{
      "stress-" + to_text(manager.id).substr(0, 16),
      device("recovery", home, 0).identity.keys.signing,
      {manager.keys, DeviceKind::manager, "Owner"},
      invitation_ ? seal::prove_sign_up(*invitation_, manager.id) : Signature{}});
  wishes.emplace_back(
      client::EnrolDevice{{home_device(home).identity.keys, DeviceKind::home, "Home"}});
  for (auto number = home; number < clients_; number += homes_) {
    wishes.emplace_back(
        client::EnrolDevice{{client_device(number).identity.keys, DeviceKind::gateway,
                             fmt::format("Client {}", number / homes_ + 1)}});
  }
  return wishes;
}

}  // namespace hearth::stress
