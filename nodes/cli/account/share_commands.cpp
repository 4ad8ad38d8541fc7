// share create|ls|revoke

#include "messages/seal/identity.hpp"
#include "messages/seal/key_words.hpp"
#include "nodes/cli/account/commands.hpp"
#include "nodes/common/account/folder_names.hpp"
#include "nodes/common/account/homes_session.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/account/revocation.hpp"
#include "nodes/common/account/share_text.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <set>
#include <unistd.h>
#include <utility>

namespace hearth::cli::account {

namespace {

constexpr Millis home_patience{12'000};

std::int64_t now_ms() {
  return wall_now().time_since_epoch().count();
}

NodeId id_of(const directory::Device& device) {
  return seal::node_id_of(device.keys.signing);
}

Result<std::int64_t> expiry_of(const AccountFlags& flags) {
  if (flags.expires.empty()) {
    return std::int64_t{0};
  }
  const auto duration = read_duration(flags.expires);
  return duration ? Result<std::int64_t>(now_ms() + Millis(duration.value()).count())
                  : duration.error();
}

/// Whoever shares has seen with whom: a name is a directory's word, the words are the account's.
Result<void> consent(const AccountFlags& flags, const GivenShare& wanted) {
  const auto& granted = wanted.share.granted;
  write_stderr(fmt::format("account   {}\nwords     {}\nshares    {}:{}\n",
                           printable(wanted.grantee), seal::account_words(granted.grantee),
                           printable(wanted.home),
                           granted.folder.is_zero() ? "all" : printable(wanted.folder)));
  if (flags.everything != granted.folder.is_zero()) {
    return Error{ErrorCode::value_invalid,
                 "give either HOME:FOLDER, or HOME and --everything to share the whole library"};
  }
  if (flags.yes) {
    return {};
  }
  if (::isatty(STDIN_FILENO) == 0) {
    return Error{ErrorCode::value_invalid, "sharing wants a person at a terminal, or --yes"};
  }
  return agrees("Does `hearth account show` say the same words there, and may it see this? [y/N] ")
             ? Result<void>()
             : Error{ErrorCode::not_allowed, "nothing is shared"};
}

/// What is to be shared, before anybody is told. Each session is over before the next: of two
/// connections of one device directories keep the newer one.
Result<GivenShare> wanted_share(const OwnDevice& own, const AccountFlags& flags) {
  const auto expires = expiry_of(flags);
  if (!expires) {
    return expires.error();
  }
  GivenShare wanted;
  std::optional<SharePlace> place;
  {
    auto session = session_of(own);
    const auto listed = own_account(session);
    auto found = listed ? find_place(listed.value().devices, flags.place)
                        : Result<SharePlace>(listed.error());
    if (!found) {
      return found.error();
    }
    place = std::move(found.value());
    const auto account =
        session.ask<directory::AccountFound>(directory::FindAccount{flags.grantee, {}}, patience);
    if (!account) {
      return explained(account.error(), fmt::format("account \"{}\"", printable(flags.grantee)));
    }
    wanted.grantee = account.value().name;
    wanted.share.granted = {account.value().account, id_of(place->home), {}, expires.value()};
  }
  wanted.home = place->home.name;
  wanted.folder = place->folder;
  if (!place->folder.empty()) {
    HomesSession homes(own.identity, own.nodes);
    const auto folder = homes.find_folder(id_of(place->home), {place->folder, {}}, home_patience);
    if (!folder) {
      return explained(folder.error(), fmt::format("folder \"{}\" of {}", printable(place->folder),
                                                   printable(place->home.name)));
    }
    wanted.share.granted.folder = folder.value().folder;
    wanted.folder = folder.value().path;
    auto names = read_folder_names(own.folder->path());
    names[{id_of(place->home), folder.value().folder}] = wanted.folder;
    static_cast<void>(write_folder_names(own.folder->path(), names));  // It is only a cache.
  }
  return wanted;
}

/// Names are for people: what cannot be asked now is left out.
std::vector<GivenShare> with_names(DirectorySession& session,
                                   const client::DevicesListed& account) {
  std::map<AccountId, std::string> names;
  std::vector<GivenShare> given;
  for (const auto& share : account.shares) {
    const auto& grantee = share.granted.grantee;
    if (!names.contains(grantee)) {
      const auto found =
          session.ask<directory::AccountFound>(directory::FindAccount{{}, grantee}, patience);
      names[grantee] = found ? found.value().name : std::string();
    }
    const auto home =
        std::find_if(account.devices.begin(), account.devices.end(),
                     [&](const auto& device) { return id_of(device) == share.granted.home; });
    given.push_back(
        {share, home == account.devices.end() ? std::string() : home->name, names[grantee], {}});
  }
  return given;
}

/// The names of all shared folders: from their homes, or from the cache where a home cannot tell.
FolderNames name_folders(HomesSession& session, const std::vector<client::HomeView>& homes,
                         const std::vector<GivenShare>& given, const FolderNames& cached) {
  FolderNames names;
  std::set<NodeId> online;
  for (const auto& each : given) {
    names.try_emplace({each.share.granted.home, each.share.granted.folder});
  }
  for (const auto& home : homes) {
    for (const auto& share : home.shares) {
      names.try_emplace({home.home, share.granted.folder});
    }
    if (home.online) {
      online.insert(home.home);
    }
  }
  for (auto& [place, name] : names) {
    const auto found = online.contains(place.first) && !place.second.is_zero()
                           ? session.find_folder(place.first, {{}, place.second}, home_patience)
                           : Error{ErrorCode::home_offline, {}};
    if (found) {
      name = found.value().path;
    } else if (found.error().code != ErrorCode::folder_unknown && cached.contains(place)) {
      name = cached.at(place);
    }
  }
  return names;
}

const char* place_line(std::optional<bool> originals) {
  if (!originals) {
    return "place     not confirmed: an offline home needs this command again, and an outdated "
           "one gives the originals until you upgrade it\n";
  }
  return *originals ? "place     shown: photos and clips go out as their files\n"
                    : "place     hidden; --originals gives photos and clips as their files\n";
}

}  // namespace

Result<void> create_share(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  auto wanted = wanted_share(own.value(), flags);
  if (!wanted) {
    return wanted.error();
  }
  if (auto agreed = consent(flags, wanted.value()); !agreed) {
    return agreed;
  }
  auto& given = wanted.value();
  const auto done =
      session_of(own.value())
          .ask<directory::EventAppended>(client::GrantShare{given.share.granted}, patience);
  if (!done) {
    return explained(done.error(), fmt::format("share of {}", printable(flags.place)));
  }
  given.share.number = done.value().number;
  HomesSession homes(own.value().identity, own.value().nodes);
  given.originals = homes.choose_originals(given.share.granted.home, given.share.number,
                                           flags.originals, home_patience);
  fmt::print("{}", flags.json ? to_json(given, now_ms()) + "\n" : to_table({given}, {}, now_ms()));
  write_stderr(place_line(given.originals));
  return {};
}

Result<void> list_shares(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  std::vector<GivenShare> given;
  {
    auto session = session_of(own.value());
    const auto listed = own_account(session);
    if (!listed) {
      return listed.error();
    }
    given = with_names(session, listed.value());
  }
  HomesSession session(own.value().identity, own.value().nodes);
  const auto view = session.show(home_patience);
  const auto homes = view ? view.value().homes : std::vector<client::HomeView>{};
  const auto& data = own.value().folder->path();
  const auto cached = read_folder_names(data);
  const auto names = name_folders(session, homes, given, cached);
  if (view && names != cached) {
    static_cast<void>(write_folder_names(data, names));  // It is only a cache.
  }
  for (auto& each : given) {
    const auto& granted = each.share.granted;
    each.folder = names.at({granted.home, granted.folder});
    if (std::ranges::any_of(homes, [&granted](const client::HomeView& home) {
          return home.home == granted.home && home.online;
        })) {
      each.is_lost = !granted.folder.is_zero() && each.folder.empty();
      each.originals = session.choose_originals(granted.home, each.share.number, {}, home_patience);
    }
  }
  fmt::print("{}", flags.json ? to_json(given, homes, now_ms(), names) + "\n"
                              : to_table(given, homes, now_ms(), names));
  return {};
}

Result<void> revoke_share(const AccountFlags& flags) {
  auto own = open_device(flags.places);
  if (!own) {
    return own.error();
  }
  const auto what = fmt::format("share {}", flags.share);
  std::optional<DirectorySession> session(std::in_place, own.value().identity, Role::client,
                                          own.value().nodes, own.value().memory);
  const auto before = own_account(*session);
  if (!before) {
    return before.error();
  }
  const auto& shares = before.value().shares;
  const auto share = std::find_if(shares.begin(), shares.end(),
                                  [&](const auto& each) { return each.number == flags.share; });
  if (share == shares.end()) {
    return explained({ErrorCode::share_unknown, {}}, what);
  }
  const auto done =
      session->ask<directory::EventAppended>(client::RevokeShare{flags.share}, patience);
  if (!done) {
    return explained(done.error(), what);
  }
  session.reset();
  auto homes = unknown_homes(before.value());
  std::erase_if(homes, [&](const auto& each) { return id_of(each.home) != share->granted.home; });
  homes = ask_homes(own.value(), std::move(homes), done.value().number);
  if (flags.json) {
    fmt::print("{}\n", json_object({{"revoked", std::to_string(flags.share)},
                                    {"confirmed", json_bool(is_everywhere(homes))},
                                    {"homes", hearings_json(homes)}}));
  } else {
    fmt::print("revoked   share {}\n{}", flags.share,
               hearings_table(homes, "it shows this no more"));
  }
  return {};
}

}  // namespace hearth::cli::account
