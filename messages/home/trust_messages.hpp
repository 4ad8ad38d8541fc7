#pragma once
// What a client and a home say about their account, and what the home remembers of it.

#include "messages/directory/directory_messages.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace hearth::home {

struct DescribeHome {
  static constexpr MessageKind kind{300};
  friend bool operator==(const DescribeHome&, const DescribeHome&) = default;
};

struct HomeDescribed {
  static constexpr MessageKind kind{301};
  std::string name;
  ScanProgress scan;
  std::uint64_t account_sequence = 0;  ///< Length of the account's chain, as it knows it.
  directory::ChainHash account_head;   ///< Of the last event of that.
  friend bool operator==(const HomeDescribed&, const HomeDescribed&) = default;
};

/// To a home that knows less of the account's chain than the client: the events behind those that
/// it has. It takes what it can verify. Answer: `Accepted`.
struct HandEvents {
  static constexpr MessageKind kind{312};
  std::vector<directory::RecordedEvent> events;  ///< At most `limits::chain_page`.
  friend bool operator==(const HandEvents&, const HandEvents&) = default;
};

/// A ticket for the next 45 s. Answer: `directory::TicketIssued`, signed by the home.
struct RenewTicket {
  static constexpr MessageKind kind{309};
  friend bool operator==(const RenewTicket&, const RenewTicket&) = default;
};

// ---- events ----

/// The directory certified this home.
struct CertificateReceived {
  AccountId account;
  Bytes certificate;
  friend bool operator==(const CertificateReceived&, const CertificateReceived&) = default;
};
/// Stream "trust".
using TrustEvent = std::variant<directory::ChainExtended, CertificateReceived,
                                directory::AccountFollowed, directory::AccountForgotten>;

}  // namespace hearth::home
