// What a real S3 service does seldom, played by a scripted one.

#include "nodes/common/store/sha256.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "tests/nodes/common/store/scripted_s3.hpp"
#include "tests/nodes/common/store/store_testing.hpp"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace hearth::store {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

std::string answer(int status, const std::string& body = "", const std::string& header = "a: b") {
  return fmt::format("HTTP/1.1 {} X\r\nConnection: close\r\n{}\r\nContent-Length: {}\r\n\r\n{}",
                     status, header, body.size(), body);
}
std::string failure(int status, const std::string& code) {
  return answer(status, "<Error><Code>" + code + "</Code><Message>the-token</Message></Error>");
}
std::string object(const std::string& body, const std::string& hashed) {
  return answer(200, body, "X-Amz-Meta-Sha256: " + sha256_hex(bytes_of(hashed)));
}
std::string listing(const std::vector<std::string>& keys, const std::string& token) {
  auto xml = fmt::format(
      "<EncodingType>url</EncodingType><IsTruncated>{}</IsTruncated>"
      "<NextContinuationToken>{}</NextContinuationToken>",
      !token.empty(), token);
  for (const auto& key : keys) {
    xml += "<Contents><Key>" + key +
           "</Key><Size>1</Size><LastModified>2027-01-15T08:00:00.000Z</LastModified></Contents>";
  }
  return answer(200, "<ListBucketResult>" + xml + "</ListBucketResult>");
}

std::shared_ptr<ObjectStore> store_at(const std::string& endpoint) {
  return open_store("s3://bucket/p",
                    {.part_bytes = 8,
                     .variables = variables({{"AWS_ENDPOINT_URL", endpoint},
                                             {"AWS_REGION", "eu-west-9"},
                                             {"AWS_ACCESS_KEY_ID", "the-id"},
                                             {"AWS_SECRET_ACCESS_KEY", "the-secret"},
                                             {"AWS_SESSION_TOKEN", "the-token"}})})
      .value();
}

TEST(S3Faults, APutIsSignedWithItsHashAndSentWholeAgainAfterServerErrors) {
  ScriptedS3 s3({failure(500, "InternalError"), failure(503, "SlowDown"), answer(200)});
  EXPECT_TRUE(store_at(s3.endpoint())->put("a b+", bytes_of("abc"), {}));
  ASSERT_EQ(s3.requests().size(), 3U);
  const auto request = s3.requests()[2];
  EXPECT_THAT(request, StartsWith("PUT /bucket/p/a%20b%2B HTTP/1.1"));
  EXPECT_THAT(request, HasSubstr("x-amz-meta-sha256: " + sha256_hex(bytes_of("abc"))));
  EXPECT_THAT(request, HasSubstr("/eu-west-9/s3/aws4_request"));
  EXPECT_THAT(request, HasSubstr("x-amz-meta-sha256;x-amz-security-token, Signature="));
  EXPECT_THAT(request, Not(HasSubstr("the-secret")));
  EXPECT_TRUE(request.ends_with("\r\n\r\nabc"));
}

TEST(S3Faults, EveryUploadHasTheChecksumThatObjectLockRequires) {
  ScriptedS3 s3(
      {answer(200),
       answer(
           200,
           "<InitiateMultipartUploadResult><UploadId>u</UploadId></InitiateMultipartUploadResult>"),
       answer(200, "", "ETag: 1"), answer(200, "", "ETag: 2"),
       answer(200,
              "<CompleteMultipartUploadResult><ETag>e</ETag></CompleteMultipartUploadResult>")});
  const auto store = store_at(s3.endpoint());
  EXPECT_TRUE(store->put("k", bytes_of("abc"), {}));
  EXPECT_TRUE(store->put("k", bytes_of("12345678abc"), {}));
  ASSERT_EQ(s3.requests().size(), 5U);
  const std::string of_abc = "Content-MD5: kAFQmDzST7DWlj99KOF/cg==\r\n";  // RFC 1321, A.5.
  EXPECT_THAT(s3.requests()[0], HasSubstr(of_abc));
  EXPECT_THAT(s3.requests()[2], HasSubstr("Content-MD5: JdVa0oOqQAr0ZMdtcTwHrQ==\r\n"));
  EXPECT_THAT(s3.requests()[3], HasSubstr(of_abc));
}

Result<std::shared_ptr<ObjectStore>> store_with_agent(const std::string& endpoint,
                                                      const std::string& agent) {
  return open_store("s3://bucket/p",
                    {.variables = variables({{"AWS_ENDPOINT_URL", endpoint},
                                             {"AWS_CONTAINER_CREDENTIALS_FULL_URI", agent},
                                             {"AWS_CONTAINER_AUTHORIZATION_TOKEN", "the-pod"}})});
}

TEST(S3Faults, TemporaryCredentialsComeFromTheAgentOnceItGivesThem) {
  ScriptedS3 agent({answer(403, "the-pod"), answer(200, "[1"),
                    answer(200, R"({"AccessKeyId":"id","SecretAccessKey":"s","Token":"t"})")});
  ScriptedS3 s3({answer(200)});
  const auto store = store_with_agent(s3.endpoint(), agent.endpoint() + "/v1/credentials").value();
  for (int refusals = 0; refusals < 2; ++refusals) {
    const auto refused = store->put("k", bytes_of("x"), {});
    ASSERT_EQ(code_of(refused), ErrorCode::not_allowed);
    EXPECT_THAT(refused.error().detail, Not(HasSubstr("the-")));
  }
  EXPECT_TRUE(store->put("k", bytes_of("x"), {}));
  EXPECT_TRUE(store->put("k", bytes_of("x"), {}));
  ASSERT_EQ(agent.requests().size(), 3U);
  EXPECT_THAT(agent.requests()[2], StartsWith("GET /v1/credentials "));
  EXPECT_THAT(agent.requests()[2], HasSubstr("Authorization: the-pod\r\n"));
  EXPECT_THAT(s3.requests().at(1), HasSubstr("Credential=id/"));
  EXPECT_THAT(s3.requests().at(1), HasSubstr("x-amz-security-token: t\r\n"));
}

/// The agent's answer with the key `id`. `zone` replaces the "Z" of its time of expiry.
std::string issued_keys(const std::string& id, Millis life, const std::string& zone = "Z") {
  return answer(200, fmt::format(R"({{"AccessKeyId":"{}","SecretAccessKey":"s","Token":"t",)"
                                 R"("Expiration":"{}{}"}})",
                                 id, time_text(wall_now() + life).substr(0, 19), zone));
}

/// The keys with which `puts` requests are signed, or their errors, and how often the agent is
/// asked.
std::string keys_used(std::vector<std::string> of_agent, int puts,
                      std::vector<std::string> of_s3 = {answer(200)}) {
  ScriptedS3 agent(std::move(of_agent));
  ScriptedS3 s3(std::move(of_s3));
  const auto store = store_with_agent(s3.endpoint(), agent.endpoint()).value();
  std::string used;
  for (int put = 0; put < puts; ++put) {
    if (const auto done = store->put("k", bytes_of("x"), {}); !done) {
      used += fmt::format("{} ", name_of(done.error().code));
      continue;
    }
    const auto request = s3.requests().back();
    used += request.substr(request.find("Credential=") + 11, 1) + " ";
  }
  return used + std::to_string(agent.requests().size());
}

constexpr std::chrono::minutes near_expiry{9};
constexpr std::chrono::hours far_expiry{6};

TEST(S3Faults, TemporaryCredentialsAreRenewedShortlyBeforeTheyExpire) {
  EXPECT_EQ(keys_used({issued_keys("a", near_expiry), issued_keys("b", far_expiry)}, 3), "a b b 2");
}

TEST(S3Faults, AnExpirationMayHaveAFractionAndAZone) {
  const auto next = issued_keys("b", far_expiry);
  EXPECT_EQ(keys_used({issued_keys("a", near_expiry, ".123456789Z"), next}, 2), "a b 2");
  EXPECT_EQ(keys_used({issued_keys("a", far_expiry + near_expiry, "+06:00"), next}, 2), "a b 2");
  EXPECT_EQ(keys_used({issued_keys("a", near_expiry, "-06:00"), next}, 2), "a a 1");
}

TEST(S3Faults, ValidCredentialsOutlastAnyFailureOfTheAgent) {
  const std::string silence;
  for (const auto& fault : {answer(429), answer(500), answer(403), answer(200, "[1"), silence,
                            std::string("no HTTP\r\n\r\n"), issued_keys("b", -near_expiry)}) {
    EXPECT_EQ(keys_used({issued_keys("a", near_expiry), fault}, 3), "a a a 2") << fault;
  }
}

TEST(S3Faults, AnOverloadedAgentIsAskedAgain) {
  EXPECT_EQ(keys_used({answer(429), answer(500), issued_keys("a", far_expiry)}, 1), "a 3");
}

TEST(S3Faults, ExpiredCredentialsAreNotSent) {
  EXPECT_EQ(keys_used({issued_keys("a", -near_expiry)}, 1), "not_allowed 1");
}

TEST(S3Faults, CredentialsThatTheStoreRefusesAreRenewedAtOnce) {
  EXPECT_EQ(keys_used({issued_keys("a", far_expiry), issued_keys("b", far_expiry)}, 3,
                      {failure(403, "AccessDenied"), answer(200)}),
            "not_allowed b b 2");
}

TEST(S3Faults, GivesUpAfterFiveAttempts) {
  ScriptedS3 s3({answer(502, "<html>")});
  EXPECT_EQ(text_at(*store_at(s3.endpoint()), "k"), "overloaded");
  EXPECT_EQ(s3.requests().size(), 5U);
}

TEST(S3Faults, ARefusalIsNotRepeatedAndQuotesNoCredential) {
  for (const auto& [refusal, code] :
       {std::pair{failure(403, "SignatureDoesNotMatch"), ErrorCode::not_allowed},
        {failure(400, "ExpiredToken"), ErrorCode::not_allowed},
        {failure(403, "the-token"), ErrorCode::not_allowed},
        {failure(403, "QuotaExceeded"), ErrorCode::disk_full},
        {failure(507, "XMinioStorageFull"), ErrorCode::disk_full},
        {failure(404, "NoSuchBucket"), ErrorCode::not_readable},
        {answer(404, "no such page"), ErrorCode::not_readable},
        {answer(307, "", "Location: /elsewhere"), ErrorCode::not_readable}}) {
    ScriptedS3 s3({refusal});
    const auto store = store_at(s3.endpoint());
    const auto done = store->put("k", bytes_of("x"), {});
    ASSERT_EQ(code_of(done), code) << refusal;
    EXPECT_THAT(done.error().detail, Not(HasSubstr("the-")));
    EXPECT_EQ(s3.requests().size(), 1U);
    EXPECT_EQ(store->counts().failed, 1U);
  }
}

TEST(S3Faults, AWrongRegionIsNamed) {
  for (const auto* code : {"AuthorizationHeaderMalformed", "InvalidRegionName"}) {
    ScriptedS3 s3({failure(400, code)});
    const auto done = store_at(s3.endpoint())->put("k", bytes_of("x"), {});
    ASSERT_FALSE(done);
    EXPECT_THAT(done.error().detail, HasSubstr("AWS_REGION"));
    EXPECT_THAT(done.error().detail, HasSubstr("auto"));
  }
}

TEST(S3Faults, ABodyThatBreaksOffIsFetchedAgainFromItsStart) {
  const auto whole = object("abcdef", "abcdef");
  ScriptedS3 s3({whole.substr(0, whole.size() - 2), whole});
  EXPECT_EQ(text_at(*store_at(s3.endpoint()), "k"), "abcdef");
}

TEST(S3Faults, ADamagedOrUnhashedObjectIsNotReturned) {
  ScriptedS3 s3({object("abd", "abc"), answer(200, "abc")});
  EXPECT_EQ(text_at(*store_at(s3.endpoint()), "k"), "object_damaged");
  EXPECT_EQ(text_at(*store_at(s3.endpoint()), "k"), "object_damaged");
}

TEST(S3Faults, ASilentStoreEndsAtTheDeadlineOrWhenCancelled) {
  std::stop_source source;
  ScriptedS3 s3({""}, [&source] { source.request_stop(); });
  const auto store = store_at(s3.endpoint());
  EXPECT_EQ(text_at(*store, "k", {std::chrono::hours(1), source.get_token()}), "stopping");
  EXPECT_EQ(text_at(*store, "k", {Millis{200}}), "timed_out");
}

TEST(S3Faults, AStoreThatIsDownIsUnreachable) {
  const auto endpoint = ScriptedS3({""}).endpoint();
  EXPECT_EQ(text_at(*store_at(endpoint), "k"), "unreachable");
}

TEST(S3Faults, AListingGoesOnPastAnEmptyPageAndSkipsForeignKeys) {
  ScriptedS3 s3({listing({"p/a+b%2B", "p/folder/"}, "1/=+"), listing({}, "2"),
                 listing({"p/../x", "q/y", "p/z"}, "")});
  const auto all = list_all(*store_at(s3.endpoint()), "", {}).value();
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].key, "a b+");
  EXPECT_EQ(all[1].key, "z");
  EXPECT_THAT(s3.requests()[1],
              StartsWith("GET /bucket/?continuation-token=1%2F%3D%2B&"
                         "encoding-type=url&list-type=2&max-keys=1000&prefix=p%2F "));
}

TEST(S3Faults, AListingThatIsNoneOrNeverEndsIsAnError) {
  for (const auto& page : {answer(200, "<html>welcome</html>"), listing({}, "same")}) {
    ScriptedS3 s3({page});
    EXPECT_EQ(code_of(list_all(*store_at(s3.endpoint()), "", {})), ErrorCode::message_malformed);
  }
}

TEST(S3Faults, AnErrorInsideA200FailsTheUploadWhichIsAborted) {
  const auto part = answer(200, "", "ETag: \"e\"");
  ScriptedS3 s3({answer(200,
                        "<InitiateMultipartUploadResult><UploadId>u</UploadId>"
                        "</InitiateMultipartUploadResult>"),
                 part, part, answer(200, "  <Error><Code>InternalError</Code></Error>"),
                 failure(200, "QuotaExceeded"), answer(204)});
  EXPECT_EQ(code_of(store_at(s3.endpoint())->put("k", bytes_of("0123456789"), {})),
            ErrorCode::disk_full);
  ASSERT_EQ(s3.requests().size(), 6U);
  EXPECT_THAT(s3.requests()[2], StartsWith("PUT /bucket/p/k?partNumber=2&uploadId=u "));
  EXPECT_TRUE(s3.requests()[2].ends_with("\r\n89"));
  EXPECT_THAT(s3.requests()[5], StartsWith("DELETE /bucket/p/k?uploadId=u "));
}

}  // namespace
}  // namespace hearth::store
