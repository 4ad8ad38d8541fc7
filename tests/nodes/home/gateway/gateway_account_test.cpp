// The gateway's API about its account: what it shows, what may be changed from here, and how.

#include "messages/seal/key_words.hpp"
#include "tests/nodes/home/gateway/gateway_fixture.hpp"
#include "tests/support/json_schema.hpp"

#include <set>
#include <string>

namespace hearth::gateway {
namespace {

using test::Answer;
using test::expect_problem;
using test::FakeAccount;
using Json = nlohmann::json;

const directory::Device phone{hearth::testing::identity_of(9).keys, directory::DeviceKind::player,
                              "phone"};

class GatewayAccount : public test::GatewayFixture {
 protected:
  void SetUp() override {
    GatewayFixture::SetUp();
    account_.others["ben"] = AccountId{{7}};
    serve();
  }

  Answer send(const std::string& method, const std::string& path, const std::string& body = "",
              const std::string& more = "") {
    return connect().ask(
        method, "/api/v1" + path,
        with_token + more + "Content-Length: " + std::to_string(body.size()) + "\r\n", body);
  }
  /// The number of the event that did it.
  std::uint64_t change(const std::string& method, const std::string& path,
                       const std::string& body = "", const std::string& more = "") {
    const auto answer = send(method, path, body, more);
    EXPECT_EQ(answer.status, 200U) << answer.body;
    const auto json = Json::parse(answer.body, nullptr, false);
    EXPECT_EQ(test::schema_violation(document(), "Change", json), "");
    return json.value("event", std::uint64_t{0});
  }
  Json shown(const std::string& path, const std::string& schema) {
    auto shown = json("/api/v1" + path);
    EXPECT_EQ(test::schema_violation(document(), schema, shown), "") << path;
    return shown;
  }
  Json document() { return json("/api/v1/openapi.json"); }

  [[nodiscard]] std::string home() const { return to_text(account_.attic.id); }
  [[nodiscard]] static std::string share_with(const std::string& home, const std::string& more) {
    return R"({"home":")" + home + R"(","account":")" + to_text(AccountId{{7}}) + "\"" + more + "}";
  }
  void expect_waiting() {
    account_.waiting = directory::PairingShown{phone, "198.51.100.7", 60'000};
  }
};

TEST_F(GatewayAccount, IsShownWithTheWordsThatOtherDevicesShow) {
  const auto account = shown("/account", "Account");
  EXPECT_EQ(account["name"], "ann");
  EXPECT_EQ(account["words"], seal::account_words(account_.known.chain()->state().account));
  EXPECT_EQ(account["events"], 3);
  EXPECT_EQ(account["device"], to_text(account_.den.id));
  EXPECT_EQ(account["manages"], true);
}

TEST_F(GatewayAccount, WithoutAManagersKeysOnThisMachineChangesNothing) {
  account_.has_manager = false;
  expect_waiting();
  EXPECT_EQ(shown("/account", "Account")["manages"], false);
  for (const auto& refused :
       {send("PATCH", "/devices/" + home(), R"({"name":"Loft"})"),
        send("DELETE", "/devices/" + home()), send("POST", "/devices/revoke-others"),
        send("POST", "/shares", share_with(home(), "")), send("DELETE", "/shares/4"),
        send("GET", "/pairings/K7M2PX"), send("DELETE", "/pairings/K7M2PX"),
        send("POST", "/pairings/K7M2PX/approve", "", "If-Match: \"x\"\r\n")}) {
    expect_problem(refused, 403, "not_allowed");
    EXPECT_NE(refused.body.find("hearth pair --new --kind manager"), std::string::npos);
  }
  EXPECT_EQ(account_.known.length(), 3U);
  EXPECT_FALSE(account_.is_refused);
}

TEST_F(GatewayAccount, ListsEachDeviceOnceWhateverThePages) {
  std::set<std::string> names;
  std::string cursor;
  int pages = 0;
  do {
    const auto page = shown("/devices?limit=1" + cursor, "Devices");
    names.insert(page["devices"].at(0)["name"].get<std::string>());
    cursor = page.contains("next") ? "&cursor=" + page["next"].get<std::string>() : "";
    ++pages;
  } while (!cursor.empty() && pages < 9);
  EXPECT_EQ(pages, 3);
  EXPECT_EQ(names, (std::set<std::string>{"pc", "Attic", "Den"}));
  expect_problem(get("/api/v1/devices?cursor=1"), 400, "cursor_invalid");
  expect_problem(get("/api/v1/devices?limit=0"), 400, "value_invalid");
}

TEST_F(GatewayAccount, RenamesAndRevokesADevice) {
  EXPECT_EQ(change("PATCH", "/devices/" + home(), R"({"name":"Löft"})"), 4U);
  EXPECT_EQ(account_.known.chain()->find(account_.attic.id)->name, "Löft");
  EXPECT_EQ(change("DELETE", "/devices/" + home()), 5U);
  EXPECT_EQ(account_.known.chain()->find(account_.attic.id), nullptr);
  const auto last = send("DELETE", "/devices/" + to_text(account_.owner.id));
  expect_problem(last, 403, "not_allowed");
  EXPECT_NE(last.body.find("last manager"), std::string::npos);
  expect_problem(send("DELETE", "/devices/zz"), 404, "device_unknown");
  expect_problem(send("DELETE", "/devices/" + std::string(64, 'f')), 404, "device_unknown");
}

TEST_F(GatewayAccount, RevokesAllThatMayHaveBeenInOneBagAndGoesOnWhereItBrokeOff) {
  const directory::Device laptop{hearth::testing::identity_of(8).keys,
                                 directory::DeviceKind::manager, "laptop"};
  for (const auto& device : {phone, laptop}) {
    ASSERT_TRUE(account_.port().sign(client::Wish{client::EnrolDevice{device}}));
  }
  const std::string path = "/devices/revoke-others";
  account_.events_max = 6;  // the next one is the last
  const auto broken_off = send("POST", path);
  expect_problem(broken_off, 503, "no_quorum");
  EXPECT_NE(broken_off.body.find("revoked before that: laptop;"), std::string::npos)
      << "managers first: " << broken_off.body;
  account_.events_max = 100;
  const auto rest = Json::parse(send("POST", path).body);
  EXPECT_EQ(test::schema_violation(document(), "DevicesRevoked", rest), "");
  ASSERT_EQ(rest["devices"].size(), 1U);
  EXPECT_EQ(rest["devices"][0]["name"], "phone");
  EXPECT_EQ(rest["event"], 7);
  std::set<std::string> left;
  for (const auto& member : account_.known.chain()->members()) {
    left.insert(member.device.name);
  }
  EXPECT_EQ(left, (std::set<std::string>{"pc", "Attic", "Den"}));
  EXPECT_TRUE(Json::parse(send("POST", path).body)["devices"].empty());
}

TEST_F(GatewayAccount, RefusesBodiesThatSaySomethingElse) {
  for (const std::string body :
       {"", "[]", "{", R"({"name":5})", R"({"nmae":"x"})", R"({"name":""})", "{\"name\":\"\xff\"}",
        R"({"name":"a\nb"})", R"({"name":"x","kind":"manager"})"}) {
    expect_problem(send("PATCH", "/devices/" + home(), body), 400, "value_invalid");
  }
  const auto too_long = R"({"name":")" + std::string(257, 'a') + "\"}";
  expect_problem(send("PATCH", "/devices/" + home(), too_long), 400, "value_invalid");
  EXPECT_EQ(account_.known.length(), 3U);
}

TEST_F(GatewayAccount, SharesWithAnAccountThatWasFoundByName) {
  const auto ben = shown("/accounts/ben", "OtherAccount");
  EXPECT_EQ(ben["words"], seal::account_words(AccountId{{7}}));
  expect_problem(get("/api/v1/accounts/nobody"), 404, "account_unknown");
  expect_problem(get("/api/v1/accounts/%ff"), 404, "account_unknown");
  const std::string folder(32, 'a');
  EXPECT_EQ(change("POST", "/shares", share_with(home(), R"(,"folder":")" + folder + "\"")), 4U);
  EXPECT_EQ(change("POST", "/shares",
                   share_with(home(), R"(,"everything":true,"expiresAt":"2999-01-02T03:04:05Z")")),
            5U);
  EXPECT_EQ(change("POST", "/shares", share_with(home(), R"(,"folder":")" + folder + "\"")), 4U)
      << "the same share again";
  const auto shares = shown("/shares", "Shares")["shares"];
  ASSERT_EQ(shares.size(), 2U);
  EXPECT_EQ(shares[0]["account"]["name"], "ben");
  EXPECT_EQ(shares[0]["folder"], folder);
  EXPECT_FALSE(shares[0].contains("expiresAt"));
  EXPECT_EQ(shares[1]["expiresAt"], "2999-01-02T03:04:05Z");
  EXPECT_EQ(change("DELETE", "/shares/4"), 6U);
  expect_problem(send("DELETE", "/shares/4"), 404, "share_unknown");
  expect_problem(send("DELETE", "/shares/x"), 404, "share_unknown");
}

TEST_F(GatewayAccount, SharesNothingForLongerThanWasMeant) {
  for (const std::string more :
       {R"(,"expires":"2999-01-02T03:04:05Z")", R"(,"expiresAt":"2999-01-02")",
        R"(,"expiresAt":"")", R"(,"expiresAt":"2999-02-30T00:00:00Z")",
        R"(,"expiresAt":"2001-01-01T00:00:00Z")", R"(,"folder":"")", R"(,"folder":"x")"}) {
    const auto body = share_with(home(), more + R"(,"everything":true)");
    expect_problem(send("POST", "/shares", body), 400, "value_invalid");
  }
  expect_problem(send("POST", "/shares", share_with(home(), "")), 400, "value_invalid");
  expect_problem(send("POST", "/shares", share_with("x", "")), 400, "value_invalid");
  EXPECT_EQ(account_.known.length(), 3U);
}

TEST_F(GatewayAccount, LetsInTheDeviceThatWasShownAndNoOther) {
  expect_waiting();
  const auto waiting = shown("/pairings/k7m-2px", "Pairing");
  EXPECT_EQ(waiting["device"]["name"], "phone");
  EXPECT_EQ(waiting["device"]["words"], seal::key_words(phone.keys));
  EXPECT_EQ(waiting["keys"], to_text(seal::key_fingerprint(phone.keys)));
  EXPECT_EQ(waiting["place"], "198.51.100.7");
  const auto etag = get("/api/v1/pairings/K7M2PX").field("etag");
  const std::string approve = "/pairings/K7M2PX/approve";
  expect_problem(send("POST", approve), 428, "precondition_required");
  expect_problem(send("POST", approve, "", "If-Match: *\r\n"), 412, "precondition_failed");
  account_.waiting->device.kind = directory::DeviceKind::manager;
  expect_problem(send("POST", approve, "", "If-Match: " + etag + "\r\n"), 412,
                 "precondition_failed");
  account_.waiting->device.kind = phone.kind;
  EXPECT_EQ(change("POST", approve, "", "If-Match: " + etag + "\r\n"), 4U);
  EXPECT_EQ(*account_.known.chain()->find(chain::id_of(phone)), phone);
  expect_problem(get("/api/v1/pairings/K7M2PX"), 404, "pairing_unknown");
  expect_problem(get("/api/v1/pairings/K7M2P0"), 400, "value_invalid");
}

TEST_F(GatewayAccount, SaysNoToADevice) {
  expect_waiting();
  const auto refused = send("DELETE", "/pairings/K7M2PX");
  EXPECT_EQ(refused.status, 204U) << refused.body;
  EXPECT_TRUE(account_.is_refused);
  expect_problem(send("DELETE", "/pairings/AAAAAA"), 404, "pairing_unknown");
}

TEST_F(GatewayAccount, ChangesWhatTheAccountShowsOfItself) {
  EXPECT_EQ(shown("/account/profile", "Profile"), Json::parse(R"({"password":false})"));
  const std::string picture(64, 'a');
  const auto both = R"({"displayName":"The Änns","avatar":")" + picture + "\"}";
  EXPECT_EQ(send("PATCH", "/account/profile", both).status, 204U);
  EXPECT_EQ(send("PUT", "/account/password", R"({"password":"correct horse"})").status, 204U);
  const auto profile = shown("/account/profile", "Profile");
  EXPECT_EQ(profile["displayName"], "The Änns");
  EXPECT_EQ(profile["avatar"], picture);
  EXPECT_EQ(profile["password"], true);
  EXPECT_EQ(account_.password, "correct horse");
  EXPECT_EQ(send("PATCH", "/account/profile", R"({"avatar":""})").status, 204U);
  EXPECT_FALSE(shown("/account/profile", "Profile").contains("avatar"));
  EXPECT_EQ(account_.page.profile.display_name, "The Änns") << "what was not given stays";
}

TEST_F(GatewayAccount, RefusesProfilesAndPasswordsThatAreNone) {
  for (const std::string body : {"{}", R"({"name":"x"})", R"({"displayName":"a\nb"})",
                                 R"({"avatar":"none"})", R"({"displayName":null})"}) {
    expect_problem(send("PATCH", "/account/profile", body), 400, "value_invalid");
  }
  for (const std::string body :
       {"{}", R"({"password":"short"})", R"({"password":"a\nbcdefghijk"})"}) {
    const auto refused = send("PUT", "/account/password", body);
    expect_problem(refused, 400, "value_invalid");
    EXPECT_EQ(refused.body.find("short"), std::string::npos);
  }
  account_.has_manager = false;
  expect_problem(send("PATCH", "/account/profile", R"({"displayName":"x"})"), 403, "not_allowed");
  expect_problem(send("PUT", "/account/password", R"({"password":"correct horse"})"), 403,
                 "not_allowed");
  EXPECT_EQ(account_.page, directory::AccountShown{});
}

TEST_F(GatewayAccount, ShowsWhatItHasUsed) {
  account_.usage = {24'313, {1000, 10}, 0, 0, {}};  // no limit, and nothing before
  const auto free =
      Json::parse(R"({"month":"2026-02","toPlayers":1000,"toHomes":10,"usedUp":false})");
  EXPECT_EQ(shown("/account/usage", "Usage"), free);
  account_.usage = {24'313, {1000, 10}, 1010, 24'311, {5, 6}};
  const auto used_up = shown("/account/usage", "Usage");
  EXPECT_EQ(used_up["usedUp"], true);
  EXPECT_EQ(used_up["quota"], 1010);
  EXPECT_EQ(used_up["before"], Json::parse(R"({"month":"2025-12","toPlayers":5,"toHomes":6})"));
}

TEST_F(GatewayAccount, ExportsWhatTheCommandExports) {
  account_.page.profile.display_name = "The Anns";
  account_.has_manager = false;  // who may look may also take it away
  const auto all = json("/api/v1/account/export");
  EXPECT_EQ(all["account"]["name"], "ann");
  EXPECT_EQ(all["devices"].size(), 3U);
  EXPECT_EQ(all["homes"].size(), 1U);
  EXPECT_EQ(all["profile"]["displayName"], "The Anns");
  EXPECT_EQ(all["events"].size(), 3U);
  EXPECT_TRUE(all.contains("usage"));
}

TEST_F(GatewayAccount, IsDeletedByWhoSaysItsName) {
  const std::string path = "/account/delete";
  for (const std::string body : {"", "{}", R"({"name":"Ann"})", R"({"name":"ann","yes":"yes"})"}) {
    expect_problem(send("POST", path, body), 400, "value_invalid");
  }
  account_.has_manager = false;
  expect_problem(send("POST", path, R"({"name":"ann"})"), 403, "not_allowed");
  EXPECT_EQ(account_.known.length(), 3U);
  account_.has_manager = true;
  EXPECT_EQ(change("POST", path, R"({"name":"ann"})"), 4U);
  expect_problem(send("POST", path, R"({"name":"ann"})"), 410, "account_closed");
}

TEST_F(GatewayAccount, TellsWhatHappenedTheNewestFirst) {
  change("DELETE", "/devices/" + home());
  const auto first = shown("/account/events?limit=3", "Events");
  ASSERT_EQ(first["events"].size(), 3U);
  EXPECT_EQ(first["events"][0]["what"], "revoked");
  EXPECT_EQ(first["events"][0]["by"], to_text(account_.owner.id));
  EXPECT_EQ(first["events"][0]["at"], "2023-11-14T22:13:20Z");
  const auto rest = shown("/account/events?cursor=" + first["next"].get<std::string>(), "Events");
  ASSERT_EQ(rest["events"].size(), 1U);
  EXPECT_EQ(rest["events"][0]["what"], "created");
  EXPECT_FALSE(rest.contains("next"));
}

TEST_F(GatewayAccount, SaysThatItWasDeleted) {
  ASSERT_TRUE(account_.port().sign(client::Wish{client::CloseAccount{}}));
  for (const auto& gone : {get("/api/v1/account"), get("/api/v1/devices"), get("/api/v1/shares"),
                           send("DELETE", "/devices/" + home())}) {
    expect_problem(gone, 410, "account_closed");
  }
}

TEST_F(GatewayAccount, NeedsTheToken) {
  for (const auto* path : {"/api/v1/account", "/api/v1/devices", "/api/v1/pairings/K7M2PX"}) {
    expect_problem(get(path, ""), 401, "token_missing");
  }
  const auto foreign = connect().ask("DELETE", "/api/v1/devices/" + home(),
                                     std::string(with_token) + "Origin: http://evil.example\r\n");
  expect_problem(foreign, 403, "origin_not_allowed");
  EXPECT_EQ(account_.known.length(), 3U);
}

}  // namespace
}  // namespace hearth::gateway
