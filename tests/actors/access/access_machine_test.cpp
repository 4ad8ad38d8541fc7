#include "actors/access/access_machine.hpp"

#include "actors/access/credentials.hpp"
#include "actors/access/grant_log.hpp"
#include "actors/access/grant_rules.hpp"
#include "actors/access/login_requests.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "tests/support/identities.hpp"
#include "tests/support/machine_bench.hpp"

#include <gtest/gtest.h>

#include "checkout_paths.hpp"
#include <fstream>
#include <iterator>
#include <map>
#include <random>
#include <set>

namespace hearth::home {
namespace {

using namespace std::chrono_literals;

template <class Value>
ErrorCode code_of(const Result<Value>& result) {
  return result ? ErrorCode::none : result.error().code;
}

AccessCaller at_home() {
  return AccessCaller::of(local_token());
}

class Access : public ::testing::Test {
 public:
  Result<AccessShown> ask(AccessQuestion question, const AccessCaller& caller = at_home()) {
    if (question.nonce.is_zero()) {
      ++nonces;
      question.nonce = {
          {1, static_cast<std::uint8_t>(nonces), static_cast<std::uint8_t>(nonces >> 8U)}};
    }
    AccessMachine::Appends appends;
    auto answer = machine.answer(question, caller, context, appends);
    write(appends);
    return answer;
  }
  void write(const AccessMachine::Appends& appends) {
    for (const auto& append : appends) {
      written.insert(written.end(), append.records.at(0).begin(), append.records.at(0).end());
      snapshots += append.snapshot ? 1 : 0;
      disk.write(append);
    }
  }
  void pass(Millis time) {
    context.now += time;
    context.time += time;
  }
  void restart() {
    machine = AccessMachine(self);
    ASSERT_TRUE(machine.recover(disk.log));
  }

  static AccessQuestion creation(GrantKind kind, std::uint32_t lifetime_s = 0) {
    if (kind == GrantKind::link) {
      return {CreateLink{ItemId{{9}}, lifetime_s}};
    }
    return kind == GrantKind::invitation ? AccessQuestion{CreateInvitation{}}
                                         : AccessQuestion{CreateAppPassword{"Phone"}};
  }
  Grant create(GrantKind kind, const AccessCaller& caller = at_home(),
               std::uint32_t lifetime_s = 0) {
    return ask(creation(kind, lifetime_s), caller).value().grants.at(0);
  }
  static AccessQuestion showing(const Grant& grant) {
    if (grant.kind == GrantKind::app_password) {
      return {VerifyPassword{user_of(grant.id), grant.secret}};
    }
    return {VerifyToken{grant.kind, grant.id, grant.secret}};
  }
  static AccessQuestion redeeming(const Grant& invitation) {
    return {RedeemInvitation{invitation.id, invitation.secret, "Phone"}};
  }
  static AccessQuestion collecting(const Grant& it) { return {CollectApproval{it.id, it.secret}}; }
  static AccessQuestion revoking(const Grant& grant) { return {RevokeGrant{grant.kind, grant.id}}; }
  Grant sign_in(const AccessCaller& caller = at_home()) {
    const auto invitation = create(GrantKind::invitation, caller);
    return ask(redeeming(invitation)).value().grants.at(0);
  }
  Result<AccessShown> request(const std::string& code, const std::string& source) {
    return ask({RequestApproval{code, "Tablet", false, source}});
  }
  Result<AccessShown> approve(const std::string& code, const AccessCaller& caller = at_home()) {
    return ask({ApproveCode{code}}, caller);
  }

  const seal::Identity self = hearth::testing::identity_of(1);
  const AccessCaller laptop{.device = NodeId{{5}}, .rights = {UserKind::owner}};
  const AccessCaller guest{
      .account = AccountId{{6}}, .device = NodeId{{7}}, .rights = {UserKind::guest}};
  std::map<NodeId, Standing> standings;
  AccessContext context{Instant{1h},
                        test::noon,
                        [this](const Grant& grant) { return standings[grant.device]; },
                        [](const ItemId& id) {
                          Item item;
                          item.id = id;
                          item.title = "x" + std::string(254, 'y') + "é";
                          return Result<Item>(item);
                        },
                        false,
                        [](Grant link, bool) {
                          link.contents = {{1, 2}};
                          return link;
                        },
                        [](Grant&) {}};
  test::Disk disk;
  AccessMachine machine{self};
  unsigned nonces = 0;
  unsigned snapshots = 0;
  std::string written;
};

TEST_F(Access, AnInvitationAdmitsOneBrowserWithinTenMinutes) {
  const auto first = create(GrantKind::invitation);
  const auto second = create(GrantKind::invitation);
  EXPECT_EQ(code_of(ask(redeeming(first), laptop)), ErrorCode::not_allowed);
  pass(10min - 1ms);
  const auto login = ask(redeeming(first)).value().grants.at(0);
  restart();
  EXPECT_TRUE(ask(showing(login)));
  EXPECT_EQ(code_of(ask(redeeming(first))), ErrorCode::login_needed);
  pass(1ms);
  EXPECT_EQ(code_of(ask(redeeming(second))), ErrorCode::login_needed);
}

TEST_F(Access, ALinkOfAnEarlierVersionGetsItsContentsOnce) {
  GrantLog earlier(AccessMachine::stream);
  disk.write(earlier.record({{{.id = GrantId{{1}}, .kind = GrantKind::link}}, {}}));
  for (const auto changes : {1U, 0U}) {
    restart();
    AccessMachine::Appends appends;
    machine.note_contents(context, appends);
    EXPECT_EQ(appends.size(), changes);
    write(appends);
  }
  EXPECT_EQ(machine.holding(GrantId{{1}}, context).value().contents.size(), 1U);
}

TEST(SimilarPerson, IsAtMostOneTypoAwayAndNeverAnotherNumber) {
  const std::vector<Grant> persons{{.name = "Ben"}, {.name = "Kid 1"}, {.name = "A"}};
  for (const auto* typed : {"Benn", "Bne", "Beń", "be", "Bem"}) {
    EXPECT_EQ(similar_person(typed, persons).value_or(Grant{}).name, "Ben") << typed;
  }
  for (const auto* typed : {"Bernd", "Cleo", "Kid 2", "B"}) {
    EXPECT_FALSE(similar_person(typed, persons)) << typed;
  }
}

TEST_F(Access, AnAppPasswordWhoseUserNameIsTakenGetsAnother) {
  auto first = creation(GrantKind::app_password);
  auto second = first;
  const CredentialKey key(self);
  std::map<std::string, ChangeId> tried;
  for (unsigned i = 0; first.nonce == second.nonce; ++i) {
    second.nonce = {{2, static_cast<std::uint8_t>(i), static_cast<std::uint8_t>(i >> 8U)}};
    const auto user = user_of(key.id_for(GrantKind::app_password, {}, second.nonce));
    first.nonce = tried.emplace(user, second.nonce).first->second;
  }
  const auto older = ask(first).value().grants.at(0);
  const auto newer = ask(second).value().grants.at(0);
  EXPECT_NE(user_of(newer.id), user_of(older.id));
  EXPECT_EQ(ask(second).value().grants.at(0).id, newer.id) << "a retry finds it";
  EXPECT_TRUE(ask(showing(older)) && ask(showing(newer)));
}

TEST_F(Access, ASecretOpensOnlyItsOwnGrantAndKindAndIsNeverWritten) {
  const std::vector grants{sign_in(), create(GrantKind::link), create(GrantKind::app_password)};
  for (const auto& grant : grants) {
    for (const auto& other : grants) {
      auto swapped = grant;
      swapped.secret = other.secret;
      EXPECT_EQ(ask(showing(swapped)).ok(), &grant == &other);
      swapped = grant;
      swapped.kind = other.kind;
      EXPECT_EQ(ask(showing(swapped)).ok(), &grant == &other);
    }
    EXPECT_EQ(written.find(grant.secret), std::string::npos);
    const auto listed = ask({ListGrants{grant.kind}}).value().grants.at(0);
    EXPECT_EQ(listed.secret, grant.kind == GrantKind::link ? grant.secret : "");
  }
}

AccessQuestion in_lan(AccessQuestion question) {
  question.in_lan = true;
  return question;
}

TEST_F(Access, ALoginMadeInTheLanAndAllThatItMakesHoldOnlyThere) {
  const auto public_link = create(GrantKind::link);
  const auto invitation = create(GrantKind::invitation);
  const auto login = ask(in_lan(redeeming(invitation))).value().grants.at(0);
  const auto phone = AccessCaller::of(login);
  const std::vector made{login, create(GrantKind::link, phone),
                         create(GrantKind::app_password, phone)};
  const auto passed_on = redeeming(create(GrantKind::invitation, phone));
  restart();
  for (const auto& grant : made) {
    EXPECT_EQ(code_of(ask(showing(grant))), ErrorCode::login_needed);
    EXPECT_TRUE(ask(in_lan(showing(grant))));
  }
  EXPECT_EQ(code_of(ask(passed_on)), ErrorCode::login_needed);
  EXPECT_TRUE(ask(in_lan(passed_on)).value().grants.at(0).is_lan_only);
  EXPECT_TRUE(ask(in_lan(showing(public_link))));
  const auto listed = ask({ListGrants{GrantKind::link}}, phone).value().grants;
  ASSERT_EQ(listed.size(), 1U);
  EXPECT_EQ(listed.front().id, made.at(1).id);
}

TEST_F(Access, ACodeGivesALoginForThePlaceWhereItIsShown) {
  const auto invitation = create(GrantKind::invitation);
  const auto login = ask(in_lan(redeeming(invitation))).value().grants.at(0);
  ASSERT_TRUE(request("AAAAAA", "192.0.2.1"));
  EXPECT_EQ(code_of(approve("AAAAAA", {.grant = login.id})), ErrorCode::not_allowed);
  EXPECT_FALSE(approve("AAAAAA").value().grants.at(0).is_lan_only);
  ASSERT_TRUE(ask(in_lan({RequestApproval{"BBBBBB", "TV"}})));
  EXPECT_TRUE(approve("BBBBBB").value().grants.at(0).is_lan_only);
}

TEST_F(Access, ARetryCreatesOnceAndAReplayDoesNotReviveASecret) {
  auto question = creation(GrantKind::link);
  question.nonce = ChangeId{{42}};
  const auto link = ask(question).value().grants.at(0);
  pass(1s);
  EXPECT_EQ(ask(question).value().grants.at(0), link);
  ASSERT_TRUE(ask(revoking(link)));
  ASSERT_TRUE(ask(question));
  EXPECT_EQ(code_of(ask(showing(link))), ErrorCode::login_needed);
}

TEST_F(Access, ACodeIsApprovedOnceAndCollectedOnlyByItsBrowser) {
  const auto waiting = request("ABCDEF", "a").value().grants.at(0);
  EXPECT_TRUE(ask(collecting(waiting)).value().grants.empty());
  EXPECT_TRUE(written.empty());
  EXPECT_EQ(approve("ABCDEF", guest).value().grants.at(0).secret, "");
  EXPECT_EQ(code_of(approve("ABCDEF")), ErrorCode::pairing_unknown);
  auto forged = waiting;
  forged.secret = std::string(32, '0');
  EXPECT_FALSE(ask(collecting(forged)));
  const auto login = ask(collecting(waiting)).value().grants.at(0);
  EXPECT_EQ(login.account, guest.account);
  EXPECT_EQ(login.name, "Tablet");
  EXPECT_TRUE(ask(showing(login)));
  EXPECT_FALSE(ask(collecting(waiting)));
}

TEST_F(Access, AFloodOfRequestsDisplacesOnlyItsOwn) {
  ASSERT_TRUE(request("HONEST", "home"));
  for (unsigned number = 0; number < 2 * LoginRequests::total_max; ++number) {
    ASSERT_TRUE(request(std::to_string(number), std::to_string(number % 200)));
  }
  EXPECT_FALSE(approve("0"));
  EXPECT_TRUE(approve("HONEST"));
}

TEST_F(Access, AnAccountThatGuessesCodesWaitsAndNoOtherDoes) {
  for (int i = 0; i < 10; ++i) {
    EXPECT_EQ(code_of(approve("WRONG2", guest)), ErrorCode::pairing_unknown);
  }
  ASSERT_TRUE(request("ABCDEF", "a"));
  EXPECT_EQ(code_of(approve("ABCDEF", guest)), ErrorCode::too_many_attempts);
  EXPECT_TRUE(approve("ABCDEF", laptop));
}

TEST_F(Access, AGuestMakesNoLinksAndAnAppMakesNoLogins) {
  EXPECT_EQ(code_of(ask(creation(GrantKind::link), guest)), ErrorCode::not_allowed);
  const auto password = create(GrantKind::app_password);
  EXPECT_FALSE(ask(showing(password), guest));
  EXPECT_EQ(code_of(ask(creation(GrantKind::invitation), AccessCaller::of(password))),
            ErrorCode::not_allowed);
}

TEST_F(Access, AnAppManagesLinksAndNothingElse) {
  const auto password = create(GrantKind::app_password);
  const auto app = AccessCaller::of(password);
  const auto link = create(GrantKind::link, app);
  EXPECT_EQ(link.creators, std::vector{password.id});
  for (const auto kind : {GrantKind::login, GrantKind::app_password, GrantKind::person}) {
    EXPECT_EQ(code_of(ask({ListGrants{kind}}, app)), ErrorCode::not_allowed);
  }
  EXPECT_EQ(code_of(ask({RevokeGrant{GrantKind::link, password.id}}, app)), ErrorCode::not_found);
  const AccessQuestion sweep{RevokeGrant{GrantKind::link, password.id, true}};
  EXPECT_EQ(code_of(ask(sweep, app)), ErrorCode::not_allowed);
  EXPECT_EQ(ask({ListGrants{GrantKind::link}}, app).value().grants, std::vector{link});
  EXPECT_TRUE(ask({RevokeGrant{GrantKind::link, link.id}}, app));
}

TEST_F(Access, AnAmendedLinkKeepsItsSecretAndGetsANewNameAndEnd) {
  const auto link = create(GrantKind::link, at_home(), 10);
  AccessQuestion change{AmendLink{link.id, "For Ben", 60}};
  EXPECT_EQ(code_of(ask(change, guest)), ErrorCode::not_found);
  ASSERT_TRUE(ask(change));
  EXPECT_EQ(written.find(link.secret), std::string::npos);
  change.in_lan = true;
  EXPECT_EQ(code_of(ask(change)), ErrorCode::not_found);
  restart();
  pass(59s);
  EXPECT_EQ(ask(showing(link)).value().grants.at(0).name, "For Ben");
  pass(1s);
  EXPECT_EQ(code_of(ask(showing(link))), ErrorCode::item_gone);
}

TEST_F(Access, ALoginEndsAfterHalfAYearWithoutUse) {
  const auto used = sign_in();
  const auto forgotten = sign_in();
  pass(login_idle_max - 1ms);
  EXPECT_TRUE(ask(showing(used)));
  const auto size = written.size();
  pass(1ms);
  EXPECT_TRUE(ask(showing(used)));
  EXPECT_EQ(written.size(), size) << "a use is written once an hour";
  EXPECT_FALSE(ask(showing(forgotten)));
}

TEST_F(Access, TheHouseholdsTvOutlastsARestartInTheLanAndEndsWithoutUse) {
  EXPECT_EQ(code_of(ask({AddTv{"TV"}})), ErrorCode::value_invalid) << "it would see all";
  const AccessQuestion wish{AddTv{"TV", {"Family"}}};
  EXPECT_EQ(code_of(ask(wish, guest)), ErrorCode::not_allowed);
  auto proof = showing(ask(wish).value().grants.at(0));
  restart();
  EXPECT_EQ(code_of(ask(proof)), ErrorCode::login_needed);
  proof.in_lan = true;
  EXPECT_EQ(ask(proof).value().grants.at(0).person, "Family");
  pass(login_idle_max);
  EXPECT_EQ(code_of(ask(proof)), ErrorCode::login_needed);
}

TEST_F(Access, TheRefusalOfATvNamesTheLimit) {
  auto add_tv = [this, number = 0]() mutable {
    return ask({AddTv{"TV " + std::to_string(++number), {"Family"}}});
  };
  for (std::size_t count = 0; count < grants_max(GrantKind::screen); ++count) {
    ASSERT_TRUE(add_tv());
  }
  EXPECT_NE(add_tv().error().detail.find(std::to_string(grants_max(GrantKind::screen))),
            std::string::npos);
}

TEST_F(Access, AFullAccountIsRefusedUntilALinkExpires) {
  const auto brief = create(GrantKind::link, at_home(), 60);
  for (std::size_t count = 1; count < grants_max(GrantKind::link); ++count) {
    create(GrantKind::link, laptop);
  }
  EXPECT_EQ(code_of(ask(creation(GrantKind::link))), ErrorCode::limit_reached);
  const auto all = ask({ListGrants{GrantKind::link}}).value();
  EXPECT_EQ(unpack<AccessShown>(pack({}, all)).value(), all);
  pass(60s);
  EXPECT_EQ(code_of(ask(showing(brief))), ErrorCode::item_gone);
  EXPECT_TRUE(ask(creation(GrantKind::link)));
}

TEST_F(Access, ExactlyTheGrantsOfAModelHoldThroughRandomChangesAndRestarts) {
  std::mt19937 random(22);
  const std::vector callers{at_home(), laptop, guest};
  std::vector<Grant> issued{sign_in()};
  std::set<GrantId> ended;
  for (int step = 0; step < 4000; ++step) {
    const auto& caller = callers.at(random() % callers.size());
    const auto grant = issued.at(issued.size() - 1 - random() % std::min(issued.size(), 30UL));
    const auto choice = random() % 100;
    if (choice < 25) {
      const auto kind = choice % 2 == 0 ? GrantKind::link : GrantKind::app_password;
      if (const auto made = ask(creation(kind, choice % 3 == 0 ? 0 : 9000), caller)) {
        issued.push_back(made.value().grants.at(0));
      }
    } else if (choice < 75) {
      const bool may = caller.account == grant.account && !ended.contains(grant.id);
      ASSERT_EQ(ask(revoking(grant), caller).ok(), may) << step;
      ended.insert(may ? grant.id : GrantId{});
    } else if (choice < 77 && !caller.device.is_zero()) {
      standings[caller.device] = Standing::ended;
      AccessMachine::Appends appends;
      machine.review(context, appends);
      write(appends);
      standings.clear();
      for (const auto& each : issued) {
        ended.insert(each.device == caller.device ? each.id : GrantId{});
      }
    } else if (choice < 80) {
      restart();
    } else {
      pass(20min);
    }
    const bool is_over =
        grant.expires_at_ms != 0 && context.time >= WallTime(Millis(grant.expires_at_ms));
    ASSERT_EQ(ask(showing(grant)).ok(), !ended.contains(grant.id) && !is_over) << step;
  }
  EXPECT_GE(snapshots, 2U);
}

TEST_F(Access, APersonManagesNothingAndHoldsOnlyAtTheHome) {
  AccessQuestion wanted{CreateAppPassword{"Phone", {" Ben "}}};
  EXPECT_EQ(code_of(ask(wanted, laptop)), ErrorCode::not_found);
  ASSERT_TRUE(ask({SetPerson{"Ben"}}));
  const auto password = ask(wanted, laptop).value().grants.at(0);
  EXPECT_EQ(code_of(ask(wanted, guest)), ErrorCode::not_allowed);
  EXPECT_EQ(code_of(ask(showing(password), laptop)), ErrorCode::login_needed);
  wanted.command = CreateInvitation{{"BEN"}};
  const auto login = ask(redeeming(ask(wanted).value().grants.at(0))).value().grants.at(0);
  restart();
  EXPECT_EQ(ask(showing(login)).value().grants.at(0).person, "Ben");
  const auto ben = AccessCaller::of(login);
  for (const auto& question :
       {AccessQuestion{}, creation(GrantKind::invitation), revoking(password)}) {
    EXPECT_EQ(code_of(ask(question, ben)), ErrorCode::not_allowed);
  }
  EXPECT_TRUE(ask(revoking(login), ben));
  const auto persons = ask({ListGrants{GrantKind::person}}).value().grants;
  ASSERT_EQ(persons.size(), 1U);
  EXPECT_EQ(code_of(ask(showing(persons.front()))), ErrorCode::login_needed);
  EXPECT_TRUE(ask(showing(password)));
  EXPECT_TRUE(ask(revoking(persons.front())));
  EXPECT_EQ(code_of(ask(showing(password))), ErrorCode::login_needed);
}

TEST_F(Access, WhatALoginCreatedCanBeEndedAlsoAfterThatLogin) {
  const auto stolen = sign_in();
  const auto own = sign_in();
  const auto second = sign_in(AccessCaller::of(stolen));
  const auto third = sign_in(AccessCaller::of(second));
  const auto link = create(GrantKind::link, AccessCaller::of(third));
  const auto open_code = create(GrantKind::invitation, AccessCaller::of(stolen));
  for (const auto& login : {second, stolen}) {
    ASSERT_TRUE(ask(revoking(login)));
  }
  restart();
  EXPECT_FALSE(ask(redeeming(open_code)));
  EXPECT_TRUE(ask(showing(link)));
  const AccessQuestion thorough{RevokeGrant{stolen.kind, stolen.id, true}};
  EXPECT_EQ(code_of(ask(thorough, guest)), ErrorCode::not_found);
  EXPECT_EQ(ask(thorough).value().grants.size(), 2U);
  EXPECT_FALSE(ask(showing(third)));
  EXPECT_FALSE(ask(showing(link)));
  EXPECT_TRUE(ask(showing(own)));
}

TEST_F(Access, AFullDiskRefusesChangesButAdmitsAndRevokes) {
  const auto login = sign_in();
  context.is_disk_full = true;
  const auto before = written;
  EXPECT_EQ(code_of(ask({CreateInvitation{}})), ErrorCode::disk_full);
  EXPECT_TRUE(ask(showing(login)));
  EXPECT_EQ(written, before);
  EXPECT_TRUE(ask(revoking(login)) && !ask(showing(login)));
}

// The expected values were computed with Python's hmac and hashlib from docs/dev/formats/access.md.
TEST(AccessFormat, IdsAndSecretsAreDerivedAsDocumented) {
  auto home = hearth::testing::identity_of(7);
  home.id = NodeId{{0xab, 0xcd}};
  const CredentialKey key(home);
  const auto grant_of = [&key](GrantKind kind) {
    return Grant{.id = key.id_for(kind, AccountId{{3}}, ChangeId{{4}}),
                 .kind = kind,
                 .created_at_ms = 1'767'268'800'000};
  };
  const auto link = grant_of(GrantKind::link);
  EXPECT_EQ(to_text(link.id), "abcd17ee12b2d8cd92fbb2cc4f39e899");
  EXPECT_EQ(key.secret_of(link), "07371edc92590fd83c45b7276c4492e3");
  const auto password = grant_of(GrantKind::app_password);
  EXPECT_EQ(user_of(password.id), "abcd38b7a3");
  EXPECT_EQ(key.secret_of(password), "mjn56-bscfm-q83ag-cc3jt");
  EXPECT_TRUE(key.proves(password, "18d57b9f9ea397f939da96fb0824ac21", "c19b2d"));
  EXPECT_FALSE(key.proves(password, "18d57b9f9ea397f939da96fb0824ac21", "c19b2e"));
}

TEST(AccessFormat, TheRecordsOfEarlierVersionsStayReadable) {
  const AccessChanged record{{{GrantId{{1}}, GrantKind::link, AccountId{{2}}, NodeId{{3}}, "Title",
                               ItemId{{4}}, "mp3", 5, 6, 7}},
                             {GrantId{{8}}}};
  const auto golden = [](const std::string& name) {
    std::ifstream file(std::string(HEARTH_SOURCE_DIR) + "/tests/golden/records/home/" + name,
                       std::ios::binary);
    return Bytes(std::istreambuf_iterator<char>(file), {});
  };
  EXPECT_EQ(decode<AccessChanged>(golden("access_changed.bin")).value(), record);
  auto with_person = record;
  with_person.put.push_back(
      {.id = GrantId{{9}}, .person = "Ben", .folders = {ItemId{{4}}}, .creators = {GrantId{{8}}}});
  EXPECT_EQ(decode<AccessChanged>(golden("access_changed.2.bin")).value(), with_person);
  auto with_contents = with_person;
  with_contents.put.front().contents = {{10, 11}};
  EXPECT_EQ(decode<AccessChanged>(golden("access_changed.3.bin")).value(), with_contents);
  auto with_screen = with_contents;
  with_screen.put.back().kind = GrantKind::screen;
  EXPECT_EQ(decode<AccessChanged>(golden("access_screen.bin")).value(), with_screen);
}

}  // namespace
}  // namespace hearth::home
