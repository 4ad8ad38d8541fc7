#include "tests/mutants/mutants.hpp"

namespace hearth::mutants {

namespace {

std::vector<Mutant> of_actors_and_links() {
  return {
      {"acknowledge-before-sync", "P1", "forgetful-managers",
       "the log-writer acknowledges what it has only taken"},
      {"acknowledge-the-next-batch", "P1", "forgetful-managers",
       "a sync acknowledges what gathered meanwhile too"},
      {"acknowledge-a-failed-batch", "P1", "directory-disk-error",
       "a failed sync is taken for a good one"},
      {"answer-before-durable", "P1", "forgetful-managers", "answers do not wait for their events"},
      {"skip-the-sync", "no error lines", "directory-power",
       "batches are written and never synced"},
      {"forget-the-projection", "steady state", "directory-power",
       "a change is not written to its row"},
      {"revoke-in-memory", "P1", "directory-power", "a revocation is never written"},
      {"rename-in-memory", "P1", "directory-power", "a new name of a device is never written"},
      {"rename-another-device", "P1", "directory-power",
       "a new name goes to the device that came first"},
      {"mark-ahead", "no error lines", "directory-power",
       "the mark of acknowledged batches is one too high"},
      {"refuse-a-torn-tail", "no error lines", "directory-power",
       "the log does not open after a torn write"},
      {"recover-without-flush", "no error lines", "directory-power",
       "what outlived a kill unsynced is taken for durable"},
      {"answers-cross-askers", "P2", "directory-leader",
       "a directory that passes commands on mixes up their answers"},
      {"leave-it-to-nobody", "P6", "crowd",
       "a read that no directory can answer now is left to a next one that nobody asks"},
      {"both-in-one-region", "P6", "standby",
       "a home's standby is the next super-peer, of whichever region"},
      {"leak-a-credit", "P6", "crowd", "an answer does not give the credit back"},
      {"dial-once", "P6", "busy-links", "a connection that broke is not dialled again"},
      {"never-ask-again", "P3", "revocation", "a home asks a question once that failed"},
      {"never-repair-presence", "P8", "busy-links",
       "a directory that knows other homes than there are is not told all of them"},
      {"back-off-without-bound", "P6", "long-outage", "pauses between dials double for ever"},
      {"resume-at-the-start", "P5", "streams",
       "a resumed stream is sent from the file's beginning"},
      {"take-a-short-read-for-a-full-one", "P5", "streams",
       "a short read is counted as a full one"},
      {"take-a-break-for-the-end", "P5", "streams", "a broken stream counts as complete"},
      {"reuse-a-stream-number", "P6", "streams", "every stream of a session has the same number"},
      {"drop-the-last-ticket", "P7", "no-directories",
       "a client throws its ticket away when a way to the home fails"},
      {"leave-tickets-to-others", "P7", "no-directories",
       "a home renews no tickets: directories do"},
      {"skip-a-record", "P10", "streams", "a home that starts again skips a record of its log"},
      {"hash-without-what-was-there", "P10", "directory-leader",
       "the hash of a state keeps rows that were written over"},
      {"send-in-the-clear", "P4", "streams", "channels do not encrypt"},
  };
}

std::vector<Mutant> of_accounts() {
  return {
      {"give-away-twice", "steady state", "claims",
       "a group gives a device away that another account has"},
      {"free-a-claim-unasked", "P2", "claims",
       "a claim that nobody confirms is free again without a question"},
      {"never-settle-a-claim", "P2", "claims", "a claim that nobody confirms is never asked about"},
      {"keep-what-was-refused", "P2", "claims",
       "a claim that the account's group refuses holds all the same"},
      {"retry-applies-twice", "P2", "profiles",
       "an unsigned command that comes again is done again"},
      {"forget-a-password", "P1", "profiles", "a new password is acknowledged and never written"},
      {"take-a-rival-for-a-retry", "P2", "feud",
       "who comes second with an event of that number is told that it is done"},
      {"session-forgets-answers", "P2", "profiles",
       "a session knows of its last command alone that it was done"},
      {"forget-a-revocation", "P3", "revocation", "a home ignores lists that have got shorter"},
      {"use-a-code-again", "P3", "revocation", "a pairing code stays open when it was used"},
      {"believe-unsigned-events", "P3", "lying-directory",
       "homes do not look at the signatures of their account's events"},
      {"continue-another-history", "P3", "forked-account",
       "homes take what does not follow the last event that they know"},
      {"keep-quiet-about-a-fork", "P3", "forked-account",
       "a home that is told another history raises no alarm"},
      {"let-anybody-in", "P3", "forked-account", "a home lets in whomever a super-peer brings"},
      {"forget-a-closing", "P3", "closing", "homes and clients pass over an account's closing"},
      {"close-in-memory", "P1", "closing", "the closing of an account is never written"},
      {"keep-what-was-closed", "P4", "closing", "rows of a closed account are never erased"},
      {"search-past-the-share", "P13", "sharing", "a guest's search goes over the whole library"},
      {"stream-past-the-share", "P13", "sharing",
       "a guest gets the bytes of whatever it has the id of"},
      {"shares-never-expire", "P13", "sharing", "a home does not look when a share ends"},
      {"keep-a-guests-stream", "P13", "sharing", "a stream goes on when its share has ended"},
      {"charge-twice", "P9", "relay-restarts", "bytes for clients are charged twice"},
      {"begin-a-new-bill", "P9", "usage", "a super-peer that starts again begins its bills anew"},
      {"usage-charged-twice", "P9", "usage", "a bill that is told again is counted again"},
      {"usage-dropped-when-full", "P9", "usage",
       "a super-peer that has no room for more bills does not meter"},
      {"usage-that-nobody-counts", "P9", "usage",
       "directories say that they have counted a bill, and have not"},
      {"usage-told-once", "P9", "usage-unanswered",
       "a super-peer waits for ever for the answer to a bill"},
      {"usage-told-before-durable", "P9", "usage",
       "a super-peer tells bills that it has not written"},
  };
}

std::vector<Mutant> of_scopes() {
  return {
      {"share-by-prefix", "P13", "sharing", "a share of \"Album\" covers \"Album 2\" as well"},
      {"share-every-media-folder", "P13", "sharing",
       "a share covers the same path in every media folder"},
      {"browse-past-the-share", "P13", "sharing", "a guest browses the whole library"},
      {"show-past-the-share", "P13", "sharing", "a guest is shown whatever it has the id of"},
      {"narrow-past-the-share", "P13", "sharing",
       "a guest narrows its view to a folder that is not shared"},
      {"tell-the-parent", "P13", "sharing", "a shared folder names the folder that it is in"},
      {"name-the-folders-above", "P13", "sharing",
       "a guest is told the whole path of a shared folder"},
      {"cover-past-the-share", "P13", "sharing", "a track shows a cover from outside the share"},
      {"let-guests-scan", "P13", "sharing", "a guest of the whole home may do what its owner may"},
      {"take-a-guest-for-the-owner", "P13", "sharing", "guests have the owner's playlists"},
      {"keep-a-revoked-share", "P13", "sharing",
       "a revoked share stays while its guests have another"},
      {"link-opens-every-file", "P13", "grants", "a link to a file opens every other file too"},
      {"ignore-the-narrowing", "P13", "visits",
       "a home shows a visit more than the chosen folders"},
      {"admit-every-device", "P13", "visits", "a visit serves devices that nobody has allowed"},
      {"forget-an-allowance", "P13", "visits", "a visit refuses a device that was allowed"},
      {"allow-by-address-alone", "P13", "visits",
       "an allowance passes to the next holder of an IP address"},
      {"visits-never-expire", "P13", "visits", "a visit does not look at the time"},
      {"visit-the-next-network", "P13", "visits", "a visit goes on in another LAN"},
      {"visit-outlives-its-share", "P13", "visits", "a visit goes on when its share is revoked"},
      {"approve-a-screen-twice", "P13", "screens", "a screen's code can be used again"},
      {"approve-screens-from-the-lan", "P13", "screens",
       "a login of the home's network approves a screen elsewhere"},
      {"use-a-lan-screen-anywhere", "P13", "screens",
       "the secret of a screen in the home's network holds at the public address"},
      {"screen-url-opens-every-file", "P13", "screens", "a screen's URL opens other files too"},
      {"screens-keep-old-urls", "P13", "screens", "a screen still gets what was played earlier"},
      {"screens-never-expire", "P13", "screens", "a screen does not look at the time"},
      {"keep-an-ended-screen", "P13", "screens", "a screen goes on after the command to end it"},
      {"screen-outlives-its-login", "P13", "screens", "a screen goes on when its login is revoked"},
  };
}

std::vector<Mutant> of_persons() {
  return {
      {"ignore-a-persons-folders", "P13", "persons", "a person sees the whole library"},
      {"give-persons-the-owners-data", "P13", "persons",
       "persons have the owner's playlists and favourites"},
      {"sign-a-person-in-as-the-owner", "P13", "persons",
       "the login from a person's invitation is the owner's"},
      {"let-persons-manage-grants", "P13", "persons",
       "a person's login may do what the owner's may"},
      {"verify-a-person-at-a-gateway", "P13", "persons",
       "a gateway may verify a person's credential, and serves it with its own rights"},
      {"keep-a-removed-persons-grants", "P3", "persons", "a removed person's grants stay"},
      {"keep-what-a-login-created", "P3", "persons",
       "a login is revoked with all that it created, and that stays"},
  };
}

std::vector<Mutant> of_admission() {
  return {
      {"keep-a-revoked-stream", "P3", "stolen-in-a-film",
       "a home lets a revoked device's stream run on"},
      {"ask-after-guests-once", "P3", "stolen-in-a-film",
       "a home never looks at a guest's account again"},
      {"stay-with-one-directory", "P3", "leaderless-neighbour",
       "a home goes on asking a directory that has no leader"},
      {"take-no-detour", "P3", "only-the-relay-reaches",
       "a home does not call its directories through a super-peer"},
      {"grace-never-ends", "P3", "offline-grace", "an isolated home serves for ever"},
      {"keep-streams-past-the-grace", "P3", "offline-grace",
       "streams go on when the offline grace is over"},
      {"halve-the-grace", "P7", "offline-grace", "an isolated home gives up too early"},
      {"let-players-manage", "P3", "sharing", "every device may enrol others"},
      {"take-anothers-ticket", "P3", "sharing", "a super-peer does not look at whose ticket it is"},
      {"take-a-ticket-for-any-home", "P3", "sharing", "a ticket for one home is good for all"},
      {"take-a-ticket-for-any-relay", "P3", "sharing",
       "a ticket for one super-peer is good at all"},
      {"take-a-ticket-unverified", "P3", "sharing", "a ticket's signature is not checked"},
      {"trust-any-ticket-issuer", "P3", "sharing", "a super-peer may issue tickets"},
      {"links-never-expire", "P3", "grants", "links and invitations last for ever"},
      {"logins-never-expire", "P3", "idle-logins", "a login that nobody uses lasts for ever"},
      {"keep-a-revoked-grant", "P3", "grants", "a grant's revocation is acknowledged and not made"},
      {"revoke-anothers-grant", "P3", "grants", "a guest may revoke the owner's grants"},
      {"redeem-an-invitation-twice", "P3", "grants", "an invitation stays when it was used"},
      {"compare-a-secret-in-part", "P3", "grants", "the beginning of a secret is enough"},
      {"list-every-secret", "P3", "grants", "a list of logins has their secrets"},
      {"let-guests-make-links", "P3", "grants", "a guest may make a link"},
      {"let-apps-manage-grants", "P3", "grants", "an app password may do what a login may"},
      {"let-nobody-manage-grants", "P6", "grants", "a home refuses every question about grants"},
      {"take-a-link-for-a-login", "P3", "grants", "a link acts for the account that made it"},
      {"use-a-lan-grant-anywhere", "P3", "grants", "a LAN-only grant holds at every address"},
      {"grant-outlives-its-device", "P3", "grants", "a grant holds when its device is revoked"},
      {"grant-outlives-the-grace", "P3", "offline-grace",
       "a grant holds when the offline grace is over"},
      {"forget-grants-at-a-restart", "P1", "grants", "a home that starts does not read its grants"},
  };
}

std::vector<Mutant> of_data_connections() {
  return {
      {"park-for-a-revoked-device", "P3", "stolen-while-parked",
       "the pool is not told when a session is over"},
      {"park-without-a-ticket", "P3", "stolen-while-parked",
       "a super-peer lets every client keep parked connections"},
      {"keep-a-key-at-the-door", "P3", "stolen-on-the-lan",
       "the direct port goes on accepting the key of a session that is over"},
      {"leave-streams-to-super-peers", "P3", "stolen-on-the-lan",
       "a home relies on super-peers to cut a revoked device's streams"},
      {"keep-a-guests-session", "P13", "guests-on-the-lan",
       "a guest keeps its session, and what is parked for it, when its share has ended"},
      {"park-while-idle", "idle homes", "idle", "a peer that was used once is in use for ever"},
  };
}

std::vector<Mutant> of_limits() {
  return {
      {"stream-beyond-the-quota", "P9", "quota", "super-peers do not look at the quota"},
      {"issue-tickets-beyond-the-quota", "P9", "quota", "directories do not look at the quota"},
      {"use-up-every-quota", "P9", "usage",
       "a super-peer takes every answer to a bill for a refusal"},
      {"meter-seldom", "P9", "usage", "a super-peer saves its counts every 20 s"},
      {"charge-for-strangers", "P9", "browsers", "browsers without a credential are charged for"},
      {"turn-the-edge-away", "P6", "browsers", "super-peers take no browsers from an edge"},
      {"never-renew-the-list", "P6", "browsers", "directories let a delegated node list expire"},
      {"pause-before-resuming", objectives, "relay-killed",
       "a broken stream waits before it goes on"},
      {"wait-for-a-silent-relay", objectives, "relay-silent",
       "a stream does not notice that nothing comes"},
      {"read-nothing-ahead", objectives, "relay-hidden", "a player has no bytes in reserve"},
      {"resume-another-version", "P5", "rewritten-files",
       "a stream goes on in a file that was rewritten"},
      {"play-a-false-frame", "P5", "replaying-relay",
       "a frame that does not authenticate is played"},
      {"unshare-in-memory", "P1", "sharing", "a share's revocation is never written"},
      {"prefer-the-first-epoch", "P8", "relay-restarts",
       "directories ignore a super-peer that has started again"},
  };
}

std::vector<Mutant> of_replication() {
  return {
      {"vote-twice-in-a-term", "Raft", raft_swarm, "a replica votes for whoever asks"},
      {"vote-again-for-a-transferee", "Raft", raft_swarm,
       "who is to take over gets a second vote in its term"},
      {"vote-before-the-sync", "Raft", raft_swarm, "a vote leaves before it is durable"},
      {"vote-for-an-old-log", "Raft", raft_swarm, "a candidate's log is not compared"},
      {"count-a-vote-twice", "Raft", raft_swarm, "a vote that comes twice counts twice"},
      {"count-learners", "Raft", raft_swarm, "learners are part of majorities"},
      {"commit-an-earlier-term-by-counting", "Raft", raft_swarm,
       "entries of an earlier term are committed once a majority has them"},
      {"acknowledge-what-is-not-stable", "Raft", raft_swarm,
       "a follower acknowledges before its sync"},
      {"believe-an-overtaken-write", "Raft", raft_swarm,
       "a finished write counts although a later one replaces what it wrote"},
      {"keep-the-log-before-a-snapshot", "Raft", raft_swarm,
       "an installed snapshot does not move the start of the log"},
      {"keep-a-truncated-change", "Raft", raft_swarm, "a change of members survives its entry"},
      {"change-before-the-commit", "Raft", raft_swarm,
       "a change of members begins before the last one is committed"},
      {"change-two-voters", "Raft", raft_swarm, "two voters change at once"},
      {"read-without-a-quorum", "Raft", raft_swarm,
       "a leader confirms reads without asking anybody"},
      {"decide-before-the-no-op", "Raft", raft_swarm,
       "a new leader decides on what it has applied so far"},
      {"lead-without-a-quorum", "Raft", raft_swarm,
       "a leader that nobody answers goes on deciding"},
      {"issue-tickets-unconfirmed", "P2", "lonely-directory",
       "a directory that no leader confirms goes on issuing tickets"},
      {"confirm-without-a-quorum", "Raft", raft_swarm,
       "a leader that may lead no more confirms replicas, which issue tickets then"},
      {"trim-before-the-sync", "Raft", raft_swarm,
       "entries are trimmed before what they changed is written"},
      {"keep-what-is-in-flight", "P1", "directory-leader",
       "who leads no more keeps its answers for when it leads again"},
  };
}

std::vector<Mutant> of_the_event_dump() {
  return {
      {"take-a-failed-put-for-stored", "P11", "store",
       "the spool drops events whose put has failed"},
      {"stop-when-the-store-fails", "P11", "store", "a failed put stops the server"},
      {"trust-a-damaged-object", "P11", "store", "a reader does not check an object's hash"},
      {"regroup-after-a-restart", "P12", "store",
       "events whose put has an unknown outcome go into another object"},
      {"spool-without-bound", "P12", "store", "a full spool accepts more"},
  };
}

}  // namespace

const std::vector<Mutant>& all() {
  static const auto mutants = [] {
    auto all = of_actors_and_links();
    for (const auto& more : {of_accounts(), of_scopes(), of_persons(), of_admission(), of_limits(),
                             of_replication(), of_the_event_dump(), of_data_connections()}) {
      all.insert(all.end(), more.begin(), more.end());
    }
    return all;
  }();
  return mutants;
}

}  // namespace hearth::mutants
