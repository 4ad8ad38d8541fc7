// Bytes of the formats, kept: what was written by a released version stays readable, and no change
// of a schema or a codec goes unnoticed. HEARTH_WRITE_GOLDEN=1 writes the files.

#include "messages/directory/erasure_record.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/personal_events.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/message_samples.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace hearth::test {
namespace {

/// The first file of `name`, such as "messages/log_in", lies in the subfolder of its subject. That
/// of a new name is written above them, and is to be moved into one.
std::filesystem::path first_golden_file(const std::string& name) {
  const auto path = std::filesystem::path(HEARTH_SOURCE_DIR) / "tests/golden" / (name + ".bin");
  for (const auto& subject : std::filesystem::directory_iterator(path.parent_path())) {
    if (std::filesystem::exists(subject.path() / path.filename())) {
      return subject.path() / path.filename();
    }
  }
  return path;
}

Bytes read_file(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Compares `current` with the newest golden file of `name`, and returns the bytes of them all.
/// A struct that gains fields gets a further file: NAME.2.bin, NAME.3.bin. None is ever rewritten.
std::vector<Bytes> golden(const std::string& name, BytesView current) {
  std::vector<Bytes> kept;
  const auto first = first_golden_file(name);
  auto next = first;
  while (std::filesystem::exists(next)) {
    kept.push_back(read_file(next));
    next = first;
    next.replace_extension(std::to_string(kept.size() + 1) + ".bin");
  }
  const auto newest = kept.empty() ? "" : to_hex(kept.back());
  if (std::getenv("HEARTH_WRITE_GOLDEN") != nullptr && newest != to_hex(current)) {
    std::ofstream(next, std::ios::binary)
        .write(reinterpret_cast<const char*>(current.data()),
               static_cast<std::streamsize>(current.size()));
  } else {
    EXPECT_EQ(newest, to_hex(current));
  }
  return kept;
}

template <class Record>
void expect_golden(const std::string& name, const Record& record) {
  SCOPED_TRACE(name);
  for (const auto& kept : golden("records/" + name, encode(record))) {
    const auto decoded = decode<Record>(kept);
    ASSERT_TRUE(decoded) << decoded.error().detail;
    EXPECT_EQ(decoded.value(), record);
  }
}

TEST(Golden, EveryMessageHasTheBytesItAlwaysHad) {
  for_each(Messages{}, [](auto type) {
    using Message = typename decltype(type)::type;
    SCOPED_TRACE(name_of(Message::kind));
    const auto message = usual<Message>();
    const auto current = pack(usual_header(), message);
    const auto name = "messages/" + std::string(name_of(Message::kind));
    for (const auto& kept : golden(name, current.bytes())) {
      const auto envelope = Envelope::from_bytes(kept);
      ASSERT_TRUE(envelope) << envelope.error().detail;
      const auto unpacked = unpack<Message>(envelope.value());
      ASSERT_TRUE(unpacked) << unpacked.error().detail;
      EXPECT_EQ(unpacked.value(), message);
    }
  });
}

TEST(Golden, ShortAddressesHaveTheBytesTheyAlwaysHad) {
  golden("messages/locate_home_by_name", pack(usual_header(), edge::LocateHome{{}, "ann"}).bytes());
  golden("messages/describe_edge_with_name",
         pack(usual_header(), edge::DescribeEdge{true}).bytes());
  const directory::ReportPresence report{1,  true,        {NodeId{{1}}, NodeId{{2}}},
                                         {}, {{2, 3, 2}}, {false, true}};
  const auto packed = pack(usual_header(), report);
  golden("messages/report_presence_with_names", packed.bytes());
  EXPECT_EQ(unpack<directory::ReportPresence>(packed).value(), report);
}

TEST(Golden, AnEdgesDrainHasTheBytesItAlwaysHad) {
  const edge::IntroduceEdge leaving{{1, 2}, true};
  const auto introduction = pack(usual_header(), leaving);
  golden("messages/introduce_edge_leaving", introduction.bytes());
  EXPECT_EQ(unpack<edge::IntroduceEdge>(introduction).value(), leaving);
  const auto leave = pack(usual_header(), relay::LeaveRelay{7});
  golden("messages/leave_relay_with_pair", leave.bytes());
  EXPECT_EQ(unpack<relay::LeaveRelay>(leave).value().pair, 7U);
}

TEST(Golden, WhatSupportKeepsHasTheBytesItAlwaysHad) {
  using namespace directory;
  expect_golden("operator_change", usual<OperatorChange>());
  expect_golden("dated_suspension", AccountSuspension{AccountId{{1}}, true, 2});
  const CountedBill bill{NodeId{{1}}, 2, {3, 4}, {5, 6}, "eu"};
  expect_golden("usage_with_region", AccountUsage{AccountId{{7}}, {{8, {9, 10}, {bill}}}, {}});
  const auto erasure =
      sign_erasure(AccountId{{1}}, 2, hearth::testing::identity_of(3).signing_seed);
  expect_golden("account_erased", RecordedEvent{erasure, 4});
}

TEST(Golden, EveryEventHasTheBytesItAlwaysHad) {
  expect_golden("recorded_event", usual<directory::RecordedEvent>());
  expect_golden("account_state", usual<directory::AccountState>());
  using directory::PairingEvent;
  expect_golden("pairing_opened", PairingEvent{usual<directory::PairingOffer>()});
  expect_golden("pairing_closed", PairingEvent{usual<directory::PairingClosed>()});
  using directory::ClaimEvent;
  expect_golden("claim_reserved", ClaimEvent{usual<directory::Claim>()});
  expect_golden("claim_ended", ClaimEvent{usual<directory::EndClaim>()});
  expect_golden("claim_refused", ClaimEvent{usual<directory::ClaimRefused>()});
  expect_golden("service_record", usual<directory::ServiceRecord>());
  expect_golden("known_edges", usual<fleet::KnownEdges>());
  expect_golden("group_map", usual<directory::GroupMap>());
  expect_golden("share", usual<directory::Share>());
  expect_golden("account_page", usual<directory::AccountPage>());
  using directory::ShareEvent;
  expect_golden("news_written", ShareEvent{usual<directory::NewsWritten>()});
  expect_golden("news_taken", ShareEvent{usual<directory::NewsTaken>()});
  expect_golden("news_heard", ShareEvent{usual<directory::NewsHeard>()});
  expect_golden("account_usage", usual<directory::AccountUsage>());
  expect_golden("account_suspension", usual<directory::AccountSuspension>());
  using relay::RelayEvent;
  expect_golden("usage_bill", RelayEvent{usual<directory::UsageBill>()});
  expect_golden("epoch_begun", RelayEvent{usual<relay::EpochBegun>()});
  using home::CatalogueEvent;
  expect_golden("item_added", CatalogueEvent{usual<home::ItemAdded>()});
  expect_golden("item_changed", CatalogueEvent{usual<home::ItemChanged>()});
  expect_golden("item_removed", CatalogueEvent{usual<home::ItemRemoved>()});
  expect_golden("file_rejected", CatalogueEvent{usual<home::FileRejected>()});
  using home::TrustEvent;
  expect_golden("chain_trusted", TrustEvent{usual<directory::ChainExtended>()});
  expect_golden("certificate_received", TrustEvent{usual<home::CertificateReceived>()});
  expect_golden("grantee_followed", TrustEvent{usual<directory::AccountFollowed>()});
  expect_golden("grantee_forgotten", TrustEvent{usual<directory::AccountForgotten>()});
  using client::ClientEvent;
  expect_golden("home_remembered", ClientEvent{usual<client::HomeRemembered>()});
  expect_golden("home_forgotten", ClientEvent{usual<client::HomeForgotten>()});
  expect_golden("chain_followed", ClientEvent{usual<directory::ChainExtended>()});
  expect_golden("granter_followed", ClientEvent{usual<directory::AccountFollowed>()});
  expect_golden("granter_forgotten", ClientEvent{usual<directory::AccountForgotten>()});
}

TEST(Golden, PersonalDataHasTheBytesItAlwaysHad) {
  const auto change = usual<home::ChangePersonal>();
  expect_golden("personal_changed", home::PersonalRecord{AccountId{{1}}, 2, change});
  const home::PersonalAccount account{AccountId{{1}},
                                      {{change.item, {2, 3, 4, 5}}},
                                      {{change.item, change.name, change.items, 6}},
                                      {change.items, 1, 7, 8},
                                      {change.id},
                                      9};
  expect_golden("personal_snapshot", home::PersonalSnapshot{{account}});
}

TEST(Golden, VersionFiveOfPersonalDataHasTheBytesItAlwaysHad) {
  const home::Playlist playlist{ItemId{{1}}, "Best", {ItemId{{2}}}, 3, "Slow", R"({"all":[]})",
                                true,        4,      {ItemId{{5}}}};
  const home::ChangePersonal edit{.action = home::PersonalAction::rename_playlist,
                                  .name = "Best",
                                  .edit = {"", playlist.rules, true, true},
                                  .person = "Ben",
                                  .is_preview = true};
  expect_golden("personal_playlist", home::PersonalRecord{.change = edit, .followed = playlist});
  const home::PersonalAccount account{.playlists = {playlist}, .queue = {.changed_by = "Car"}};
  expect_golden("personal_playlists_snapshot", home::PersonalSnapshot{{account}});
}

TEST(Golden, VersionSixOfPersonalDataHasTheBytesItAlwaysHad) {
  const std::vector<home::ChangeStamp> stamps{
      {home::MarkAspect::watched, ItemId{{1}}, 2, home::ChangeId{{3}}},
      {home::MarkAspect::play, ItemId{{3}}, 2}};
  expect_golden("personal_stamped", home::PersonalRecord{.stamps = stamps});
  expect_golden("personal_stamps_snapshot", home::PersonalSnapshot{{{.stamps = stamps}}});
}

TEST(Golden, VersionSevenOfPersonalDataHasTheBytesItAlwaysHad) {
  const home::Heir heir{ItemId{{1}}, -2, 3, true, true, {.play_count = 4}, 5};
  const home::Succession moved{ItemId{{6}},         7, {heir}, true, true, true, true,
                               {.is_hidden = true}, 8};
  const home::Playlist playlist{.items = {heir.id}, .origins = {{moved.former, 9}}};
  expect_golden("personal_moved",
                home::PersonalRecord{.relinks = {{moved.former, heir.id, home::RelinkKind::guess}},
                                     .followed = playlist,
                                     .succession = moved});
  expect_golden("personal_moves_snapshot",
                home::PersonalSnapshot{{{.successions = {moved}, .has_all_origins = true}}});
}

TEST(Golden, VersionEightOfPersonalDataHasTheBytesItAlwaysHad) {
  const home::HistoryStep step{
      home::ChangeId{{1}}, 2, home::HistoryKind::queue, true, ItemId{{3}}, 4, ItemId{{5}},
      ItemId{{6}},         7};
  const home::HistoryEntry entry{
      step, {{step.item, {.position_ms = 8}}}, {.items = {step.file}, .list = step.list}};
  expect_golden(
      "personal_noted",
      home::PersonalRecord{.change = {.list = step.list, .undone = step.id}, .noted = entry});
  expect_golden("personal_history_snapshot", home::PersonalSnapshot{{{.history = {entry}}}});
  expect_golden("personal_history_page",
                home::ItemsPage{.items = {}, .next = {}, .history = {step}});
}

TEST(Golden, VersionNineOfPersonalDataHasTheBytesItAlwaysHad) {
  const home::HistoryEntry entry{.step = {home::ChangeId{{1}}}, .tv = ItemId{{2}}};
  expect_golden("personal_forgotten",
                home::PersonalRecord{.change = {.forgotten = {entry.step.id}}, .noted = entry});
}

TEST(Golden, VersionFourOfGrantsHasTheBytesItAlwaysHad) {
  const home::Work work{1, 2, {3, 4, 5}, 6, 7, 8, 9, 10, 11, 12, 13};
  const home::Grant link{.kind = home::GrantKind::link,
                         .contents = {{14, 15}},
                         .reach = {true, {ItemId{{16}}}, work, 17, 18, true, true}};
  const home::Grant screen{.kind = home::GrantKind::screen, .person = "Ben"};
  expect_golden("access_reach", home::AccessChanged{{link, {.person = "Ben"}, screen}});
}

TEST(Golden, VersionFiveOfGrantsHasTheBytesItAlwaysHad) {
  const home::LinkReach reach{.has_files = true,
                              .has_earlier_heirs = true,
                              .files = {{1, 2, 3, 4, 5, true}},
                              .rivals = {{6, 7}},
                              .more_folders = {ItemId{{8}}}};
  expect_golden("access_files", home::AccessChanged{{{.reach = reach, .hides_originals = true}}});
}

TEST(Golden, ThePlaceRuleOfALinkHasTheBytesItAlwaysHad) {
  expect_golden("access_place", home::AccessChanged{{{.place = home::PlaceRule::hidden}}});
}

TEST(Golden, VersionSixOfGrantsHasTheBytesItAlwaysHad) {
  const home::LinkReach reach{.has_files = true, .files = {{.fingerprint = 1, .proof = 2}}};
  expect_golden("access_proofs", home::AccessChanged{{{.contents = {{1, 0, 2}}, .reach = reach}}});
}

TEST(Golden, AnErasureOfPersonalDataHasTheBytesItAlwaysHad) {
  home::PersonalRecord record{AccountId{{1}}, 2, usual<home::ChangePersonal>()};
  record.erases = true;
  expect_golden("personal_erased", record);
}

TEST(Golden, ViewsAndRenditionsHaveTheBytesTheyAlwaysHad) {
  auto item = usual<home::Item>();
  item.collection = home::Collection::album;
  item.details = {"a", "b", {{"composer", "c"}},  1, 2, true, -3, "d", "e", "f", 4, 5, 6,
                  7,   8,   {{"g", "h", true, 9}}};
  item.context = {true, "i", ItemId{{1}}, ItemId{{2}}, ItemId{{3}}, 4, 5, {6, 7, 8, 9}};
  const home::ItemsPage page{{item}, "", 1, 2};
  expect_golden("view_page", page);
  EXPECT_LE(encode(page).size(), encode(home::ItemsPage{}).size() + encoded_bytes_max(item));
  const home::ListOptions options{1, {{home::SortField::date, true}}, true};
  expect_golden("view_browse", home::BrowseItems{item.id, "", 2, options, {item.parent}});
  expect_golden("view_search", home::SearchItems{"a", "", 2, item.id, options, {item.parent}});
  auto request = usual<home::StreamRequest>();
  request.rendition = {home::RenditionFormat::mpegts, 1, 2, 3, 4, 5, 6, 7, 8, true, false};
  request.within.assign(home::within_max, item.id);
  expect_golden("rendition_request", request);
  EXPECT_LE(encode(request).size() + 128, limits::sealed_request_bytes_max);  // With its seal.
  auto header = usual<home::StreamHeader>();
  header.error = static_cast<std::uint16_t>(ErrorCode::item_unavailable);
  expect_golden("stream_unavailable", header);
}

TEST(Golden, TextTagsHaveTheBytesTheyAlwaysHadAndALimit) {
  home::ItemsPage page{{usual<home::Item>()}, ""};
  auto& item = page.items.front();
  item.details.tags = {{"arranger", "a"}, {"composer", "b"}, {"mood", "c"}};
  expect_golden("tagged_page", page);
  while (item.details.tags.size() < home::tags_max) {
    item.details.tags.emplace(std::to_string(item.details.tags.size()),
                              std::string(limits::title_bytes_max, 'x'));
  }
  EXPECT_EQ(decode<home::ItemsPage>(encode(page)).value(), page);
  EXPECT_LE(encode(page).size(), encode(home::ItemsPage{}).size() + encoded_bytes_max(item));
  item.details.tags.emplace("one more", "d");
  EXPECT_FALSE(decode<home::ItemsPage>(encode(page)));
}

TEST(Golden, FilmsAndMusicHaveTheBytesTheyAlwaysHad) {
  auto added = usual<home::ItemAdded>();
  auto& item = added.entry.item;
  auto& details = item.details;
  details.subtitles = {{"a", "b", true, 1, true, false, true}};
  details.picture_subtitles = {{"c", "d", false, 2, false, true, false}};
  details.sounds = {{"e", "f", "g", 3, 4, 5, true, false}, {"h", "i", "j", 6, 7, 8, false, true}};
  details.picture = {"k", "l", 9, 10, 11, 12, 13, home::Transfer::hlg, 6, true};
  details.film = {home::VideoRole::episode, "m", "n", "o", {}, 14, 15, 16, 17, 18};
  details.chapters = {{19, "p"}, {20, "q"}};
  details.is_audiobook = details.has_lyrics = true;
  details.rating = 3;
  added.entry.disk.sidecars = 21;
  added.entry.series = {"r", "s", 22, "t", "u"};
  added.entry.cue = {"v", "w", "x", 23, 24, {{"date", "y"}}, {{1, 25, "z", "A", {{"isrc", "B"}}}}};
  expect_golden("film_added", home::CatalogueEvent{added});

  const auto id = [](std::uint8_t number) { return ItemId{{number}}; };
  item.collection = home::Collection::season;
  item.context = {.marks = {.rating = 4, .is_rated = true},
                  .languages = {"de", "en"},
                  .film = {id(1), id(2), id(3), id(4), id(5), id(6), 26, {27, id(7)}},
                  .is_media_folder = true,
                  .album_title = "C",
                  .album_artist = "D",
                  .discs = {{28, "E"}},
                  .roles = 29};
  const home::ItemsPage page{{item}, ""};
  expect_golden("film_page", page);
  EXPECT_LE(encode(page).size(), encode(home::ItemsPage{}).size() + encoded_bytes_max(item));

  const home::ListOptions options{
      .ranks = true, .subject = id(8), .seed = 30, .only_filters = true};
  expect_golden("mix_browse", home::BrowseItems{item.id, "", 2, options, {}});
  auto request = usual<home::StreamRequest>();
  request.rendition = {.format = home::RenditionFormat::hls_fragment,
                       .needs_length = true,
                       .sound = 0,
                       .burnt_subtitle = 31,
                       .frame_rate_max = 32,
                       .surround = home::Surround::ac3,
                       .starts_at_key_frame = true,
                       .has_other_languages = true};
  expect_golden("film_request", request);
  const home::PersonalRecord rated{.account = AccountId{{1}},
                                   .change = {.languages = {"de", "en"}},
                                   .replaced = {{id(9), item.context.marks}},
                                   .sets_languages = true};
  expect_golden("personal_rated", rated);
  expect_golden("personal_tracks",
                home::PersonalRecord{.change = {.languages = {"de", "", {{id(10), 33, 34}}}},
                                     .sets_languages = true});
}

TEST(Golden, AnEntryOfAGroupHasTheBytesItAlwaysHad) {
  expect_golden("group_events", usual<replication::GroupEvents>());
}

TEST(Golden, ASnapshotHasTheBytesItAlwaysHad) {
  expect_golden("catalogue_snapshot", usual<home::CatalogueSnapshot>());
}

TEST(Golden, WhatDataConnectionsSayHasTheBytesItAlwaysHad) {
  expect_golden("open_stream", usual<relay::OpenStream>());
  expect_golden("accept_stream", usual<relay::AcceptStream>());
  expect_golden("stream_request", usual<home::StreamRequest>());
  expect_golden("stream_header", usual<home::StreamHeader>());
}

}  // namespace
}  // namespace hearth::test
