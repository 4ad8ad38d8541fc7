#include "sim/drill/catalogue.hpp"

#include <algorithm>

namespace hearth::drill {
namespace {

constexpr auto within = Tolerance::within;
constexpr auto beyond = Tolerance::beyond;

constexpr CatalogueEntry entries[] = {
    {1, "directory-leader-crash",
     "The directory that leads the accounts dies and starts again twenty seconds later.", within},
    {2, "directory-leader-pause",
     "A directory's leader stands still for 15 s and goes on, believing that it still leads.",
     within},
    {3, "region-loss-hard",
     "All nodes of one region die at once and stay down for a minute; their disks are kept.",
     within},
    {4, "region-loss-disks-gone", "A region dies with its disks and is rebuilt from the others.",
     within},
    {5, "two-region-loss", "Two of three regions die: the third must fail safe.", beyond},
    {6, "region-evacuation-planned", "A region is emptied on purpose; nobody notices.", within},
    {7, "region-failback", "A region that was lost comes back, under load.", within},
    {8, "inter-region-partition", "Two regions cannot reach each other; within each all is well.",
     within},
    {9, "one-way-partition", "What one region sends to another is lost; the way back is open.",
     within},
    {10, "swizzle-clog",
     "Half of the service and of the homes fall silent one by one, and come back in another order.",
     within},
    {11, "wan-brownout",
     "Between regions everything takes 300 ms longer, one packet in twenty is lost, and the lines "
     "carry 20 Mbit/s.",
     within},
    {12, "superpeer-crash-midstream",
     "A super-peer dies while it carries streams, and stays down for a minute.", within},
    {13, "superpeer-fleet-half", "Half of the super-peers of every region die at once.", within},
    {14, "superpeer-malicious",
     "A super-peer flips, replays, cuts and reorders the bytes that it carries.", within},
    {15, "home-crash-during-scan", "A home dies while it reads its media, and starts again.",
     within},
    {16, "home-power-loss-torn-log",
     "Power fails in five homes; each way in which an unsynced log can be damaged.", within},
    {17, "home-disk-bitrot",
     "Bits flip in the tables of a home's log; the operator moves it aside.", within},
    {18, "home-disk-full", "The disk of a home fills up; later there is room again.", within},
    {19, "home-isp-flap",
     "The routers of three homes get a new address every ten seconds, for a minute and a half.",
     within},
    {20, "home-clock-wrong",
     "The clock of a home is two years ahead; that of another jumps back by an hour.", within},
    {21, "mass-reconnect",
     "All super-peers restart at once: every home and client comes back in the same moment.",
     within},
    {22, "rolling-upgrade-mixed", "Nodes go from one version to the next one by one, under load.",
     within},
    {23, "upgrade-rollback", "Servers are upgraded one by one, and rolled back.", within},
    {24, "poison-event", "A record that cannot be applied gets into the log of a home.", within},
    {25, "clock-drift-directory", "The clock of one directory of a group drifts and jumps.",
     within},
    {26, "directory-disk-stall", "Syncs of the directory that leads take two to four seconds.",
     within},
    {27, "quorum-disk-corruption",
     "Different parts of the log rot on one directory after the other, and each is replaced.",
     within},
    {28, "share-revocation-under-partition",
     "A share is revoked on one side of a partition and used on the other.", within},
    {29, "blob-store-loss",
     "The object store loses objects and damages others, and is then full and refuses the "
     "credentials.",
     within},
    {30, "backup-restore-total-loss", "All directories are destroyed and restored from the export.",
     beyond},
    {31, "key-compromise", "The key of a super-peer is struck from the node list.", within},
    {32, "operator-absent",
     "A region is lost with its disks; the operator comes three weeks later, and not again for two "
     "more.",
     within},
    {33, "analytics-sink-down", "Where events are dumped to cannot be reached for a day.", within},
    {34, "hot-item-storm", "Every client opens one home's album at once.", within},
    {35, "directory-malicious",
     "A directory tells homes an old chain, nothing new, and events that nobody has signed.",
     within},
    {36, "rolling-restart",
     "The directories and super-peers are started anew one after the other, under load.", within},
    {37, "full-restart", "All directories and super-peers die in one moment and start again.",
     within},
    {38, "managers-feud",
     "Two managers of an account revoke each other in one moment, most of them on two sides of a "
     "partition.",
     within},
    {39, "stolen-manager",
     "A thief has a manager's phone, puts its owner out of the account, and finds the recovery key "
     "as well.",
     within},
    {40, "forked-account",
     "A directory with a stolen manager's keys shows two homes of an account two histories of it.",
     within},
    {41, "clocks-wrong",
     "The clock of a directory is five minutes behind, and that of a super-peer five ahead.",
     beyond},
    {42, "superpeer-slow",
     "A super-peer stays alive, but carries between a fortieth and three quarters of what a "
     "stream needs.",
     within},
    {43, "dns-failure",
     "No name resolves for 40 s. As that begins, a region dies and all clients lose their "
     "connections.",
     within},
    {44, "node-list-wrong",
     "A node list that omits one region's servers is rolled out, and corrected 40 s later.",
     within},
    {45, "node-list-expiry",
     "Nobody signs a node list for forty days, and then all servers restart.", within},
    {46, "home-sleep",
     "The homes sleep for forty days, and wake with an expired certificate and a clock that stood "
     "still.",
     within},
    {47, "home-clock-drift", "Both clocks of the homes run at half speed for two minutes.", within},
    {48, "quorum-loss-recovery",
     "Two of three directories are destroyed while the third lags; the operator makes it the only "
     "voter.",
     beyond},
    {49, "directory-link-cut",
     "Two directories cannot reach each other; everybody else reaches both.", within},
    {50, "edge-crash", "An edge dies under its phones and screens, and stays down for 40 s.",
     within},
    {51, "region-loss-phones",
     "A region dies with its edge while phones and screens use their homes.", within},
    {52, "ca-outage", "The homes' first certificate authority is down for forty days.", within},
    {53, "domain-mistyped",
     "An edge starts again with a mistyped domain, and then the homes restart.", within},
    {54, "region-loss-rested",
     "A region dies while its clients rest, and their tickets have expired by their next page.",
     within},
    {55, "superpeer-herd",
     "800 homes return at once to a super-peer that takes 30 of them a second, while clients "
     "connect anew.",
     beyond},
    {56, "directory-herd",
     "300 homes and their clients return at once to a directory that takes 14 of them a second.",
     beyond},
    {57, "edge-overload", "Three times as many phones come to an edge as it can pass on.", within},
    {58, "capacity-restart",
     "All super-peers of the capacity plan restart, with a fiftieth of its homes and of its "
     "processors' speed.",
     within},
    {59, "superpeer-late",
     "Everything to and from one super-peer of six takes 400 ms longer, while phones connect.",
     within},
    {60, "directory-leader-late",
     "Everything to and from the directory that leads takes 400 ms longer.", within},
    {61, "edge-serves-nobody",
     "An edge restarts and reaches no directory, but DNS and phones still reach it.", within},
    {62, "directory-replaced-phones",
     "One directory of three is replaced by a new machine, as the manual describes, while phones "
     "play.",
     within},
    {63, "key-stolen-phones",
     "The stolen directory that permitted the edges is struck while phones play.", within},
    {64, "quorum-loss-phones",
     "Two of three directories are destroyed while phones play; the third becomes the only voter.",
     beyond},
    {65, "restore-phones",
     "All directories are destroyed while phones play, and are restored from the export.", beyond},
    {66, "evening-peak",
     "The largest region dies during its evening peak, and the others must carry its phones.",
     within},
    {67, "edges-without-dns",
     "The edges restart with a wrong resolver, and no phone plays for three minutes.", beyond},
    {68, "superpeers-all-drained",
     "Every super-peer is drained and restarted, and nobody undrains them for three minutes.",
     beyond},
    {69, "directories-all-down",
     "All directories are down for three minutes, while the super-peers run on.", beyond},
    {70, "region-loss-millions",
     "A region dies for a minute under the three million subscribers of the capacity plan.",
     within},
    {71, "rolling-upgrade-millions",
     "The first six servers of the capacity plan are upgraded one at a time, under three million "
     "subscribers.",
     within},
};

}  // namespace

std::span<const CatalogueEntry> catalogue() {
  return entries;
}

const CatalogueEntry* find_in_catalogue(std::string_view name) {
  const auto found =
      std::find_if(std::begin(entries), std::end(entries),
                   [name](const CatalogueEntry& entry) { return entry.name == name; });
  return found == std::end(entries) ? nullptr : &*found;
}

}  // namespace hearth::drill
