#include "sim/run/share_workload.hpp"

#include "messages/home/library_question.hpp"
#include "messages/seal/identity.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

constexpr double guests_bytes_per_s = 60'000;
constexpr std::uint64_t end_of_a_track = 100'000;  ///< Played in a moment.
constexpr std::size_t guests_streams_max = 8;      ///< Of one client.
/// What has ended mostly stays ended, for longer than it may be shown.
constexpr std::uint64_t requests_to_a_new_grant = 400;
constexpr Millis revoke_again_after{2000};

}  // namespace

void ShareWorkload::begin() {
  people_.befriend();
  for (const auto& friendship : people_.friendships()) {
    for (const auto& folder : friendship.folders) {
      const bool is_first = &folder == friendship.folders.data();
      people_.later(Millis(people_.random().below(is_first ? 500 : 10'000)),
                    [this, &friendship, &folder] { grant(friendship, folder); });
    }
  }
}

/// A share lasts for long enough that its guests hear of it and begin a film.
void ShareWorkload::grant(const Friendship& friendship, const ItemId& folder) {
  auto& scene = people_.scene();
  const auto& owners = people_.world().household_of(*friendship.home);
  const auto grantee = scene.shares.account_of(friendship.guests->founder);
  if (!grantee) {
    return;
  }
  directory::ShareGranted share{*grantee, friendship.home->id(), {}, 0};
  if (!folder.is_zero()) {
    share.folder = people_.shelf(*friendship.home).share_id_of(folder);
  }
  const auto is_standing = [&share](const ShareRecord::Kept& kept) {
    return kept.granted == share && !kept.revoked_at;
  };
  if (std::ranges::any_of(scene.shares.all(), is_standing)) {
    return;
  }
  const Millis lasts(people_.random().between(15'000, 35'000));
  const auto fate = people_.random().below(3);
  if (fate == 0) {
    const auto passed = std::chrono::duration_cast<Millis>(scene.now().time_since_epoch());
    share.expires_ms = (SimClock::beginning + passed + lasts).time_since_epoch().count();
  }
  if (!people_.manage(owners, client::GrantShare{share})) {
    people_.later(revoke_again_after, [this, &friendship, folder] { grant(friendship, folder); });
  } else if (fate == 1) {
    people_.later(lasts, [this, &owners, share] { revoke(owners, share); });
  }
}

void ShareWorkload::revoke(const Household& owners, const directory::ShareGranted& share) {
  const auto& all = people_.scene().shares.all();
  const auto kept = std::ranges::find_if(all, [&share](const ShareRecord::Kept& each) {
    return each.granted == share && each.number != 0 && !each.revoke_sent_at;
  });
  if (kept == all.end() || !people_.manage(owners, client::RevokeShare{kept->number})) {
    people_.later(revoke_again_after, [this, &owners, share] { revoke(owners, share); });
  }
}

void ShareWorkload::act() {
  auto& random = people_.random();
  if (!people_.friendships().empty() && random.below(requests_to_a_new_grant) == 0) {
    const auto& friendship = people_.pick(people_.friendships());
    return grant(friendship, people_.pick(friendship.folders));
  }
  const auto [client, home] = people_.draw_pair(0.85);
  if (client->client() == nullptr || people_.shelf(*home).folders().empty()) {
    return;
  }
  const auto& account = people_.world().household_of(*client).account;
  switch (random.below(24)) {
    case 0: return client->client()->browse(home->id());
    case 1:
    case 2:
    case 3: return play(*client, *home);
    case 4:
    case 5: return ask_as_owner(*client, *home);
    case 6:
    case 7: return tickets_.attempt(*client, *home);
    case 8: return overstep(*client);
    case 9:
      return look(*client, *home,
                  home::PersonalChange{
                      home::CreatePlaylist{account, {people_.pick(people_.shelf(*home).media())}},
                      people_.draw_id<home::ChangeId>()});
    case 10:
    case 11: {
      const auto& shelf = people_.shelf(*home);
      return look(*client, *home,
                  home::FindFolder{{}, shelf.share_id_of(people_.pick(shelf.folders()))});
    }
    case 12:
    case 13: {  // Narrowing must never widen a share.
      const auto folder = people_.pick(people_.shelf(*home).folders());
      return look(*client, *home, people_.draw_question(*home, {folder}));
    }
    default: return look(*client, *home, people_.draw_question(*home));
  }
}

void ShareWorkload::look(SimNode& client, SimNode& home, const home::LibraryQuestion& question) {
  client.client()->ask(
      client::AskHome{home.id(), question},
      [this, &client, &home, asked = people_.scene().now()](const Result<client::Answer>& answer) {
        if (answer) {
          judge(client, home, answer.value(), asked);
        }
      });
}

void ShareWorkload::judge(const SimNode& client, SimNode& home, const client::Answer& answer,
                          Instant asked) {
  auto& scene = people_.scene();
  const auto allowed = scene.entitlements().of(client.id(), home.id(), asked);
  if (!allowed.refusal.empty()) {
    scene.violate("P3", client.name(),
                  "is answered by " + home.name() + ", but " + allowed.refusal);
  }
  const auto& shelf = people_.shelf(home);
  if (const auto* found = std::get_if<home::FolderFound>(&answer)) {
    people_.expect_no_leak(client.name(), shelf.leak_in(*found, allowed.portion));
  }
  if (const auto* page = std::get_if<home::ItemsPage>(&answer)) {
    people_.record().page_shown(client.id(), home.id(), *page);
    people_.expect_no_leak(client.name(), shelf.leak_in(*page, allowed.portion));
    people_.saw(home, *page);
    const auto is_anothers = [&](const home::Item& item) {
      return item.collection == home::Collection::playlist &&
             item.title != people_.world().household_of(client).account;
    };
    people_.expect_no_leak(client.name(), std::ranges::any_of(page->items, is_anothers)
                                              ? "a playlist of another account"
                                              : "");
  }
}

void ShareWorkload::play(SimNode& guest, SimNode& home) {
  const auto& shelf = people_.shelf(home);
  const auto& item = people_.pick(shelf.media());
  const auto size = shelf.entries().at(item).file.size;
  if (guest.client()->playing() < guests_streams_max &&
      !people_.scene().are_of_one_household(guest.id(), home.id())) {
    guest.client()->play(people_.next_playback(), home.id(), item,
                         size - std::min(size, end_of_a_track), guests_bytes_per_s);
  }
}

/// Even a share of everything gives no right to scan, or to look a folder up by its path.
void ShareWorkload::ask_as_owner(SimNode& guest, SimNode& home) {
  if (people_.scene().are_of_one_household(guest.id(), home.id())) {
    return;
  }
  const auto& shelf = people_.shelf(home);
  const auto& folder = shelf.entries().at(people_.pick(shelf.folders()));
  const auto root = home.media().roots().size() > 1 ? folder.root : std::string();
  const std::vector<home::LibraryQuestion> questions{
      home::StartRescan{}, home::ShowScan{}, home::FindFolder{root + '/' + folder.file.path, {}}};
  guest.client()->ask(client::AskHome{home.id(), people_.pick(questions)},
                      [this, &guest](const Result<client::Answer>& answer) {
                        people_.expect_no_leak(guest.name(), answer ? "an owner's answer" : "");
                      });
}

/// A player tries to manage its account, and anybody asks for the chain of strangers.
void ShareWorkload::overstep(SimNode& client) {
  auto& world = people_.world();
  const auto& own = world.household_of(client);
  const auto& other = people_.pick(world.households());
  const auto account = people_.scene().shares.account_of(other.founder);
  const auto place = std::ranges::find(own.clients, &client) - own.clients.begin();
  if (client.spec().role != drill::Role::client || !account) {
    return;
  }
  const auto shares_with_them = [&](const Friendship& each) {
    return each.guests == &own && &world.household_of(*each.home) == &other;
  };
  const bool are_strangers = &other != &own && !has_fault<drill::HotItem>(people_.scene().method) &&
                             std::ranges::none_of(people_.friendships(), shares_with_them);
  if (are_strangers) {
    client.client()->manager(
        {++forbidden_last_, client::DirectoryQuestion(directory::FetchChain{0, {}, {}, *account})});
  } else if (static_cast<std::size_t>(place) >= managers_) {
    const directory::Device spare{seal::Identity::generate().keys, directory::DeviceKind::manager,
                                  "spare"};
    client.client()->manager({++forbidden_last_, client::Wish(client::EnrolDevice{spare})});
  }
}

}  // namespace hearth::sim
