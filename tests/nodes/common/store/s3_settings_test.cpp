// Nothing here makes a request.

#include "nodes/common/store/s3_settings.hpp"

#include "nodes/common/support/files/files.hpp"
#include "tests/nodes/common/store/store_testing.hpp"
#include "tests/support/temp_folder.hpp"

#include <gmock/gmock.h>

namespace hearth::store {
namespace {

std::string url_of(std::string_view location, std::map<std::string, std::string> values) {
  const auto place = find_s3_place(location, variables(std::move(values)));
  return place ? place.value().url + " " + place.value().prefix : place.error().detail;
}

TEST(S3Settings, AddressesABucketAsItsServiceExpects) {
  EXPECT_EQ(url_of("s3://b", {}), "https://b.s3.us-east-1.amazonaws.com ");
  EXPECT_EQ(url_of("s3://b.c//x/y/", {{"AWS_DEFAULT_REGION", "eu-west-1"}}),
            "https://s3.eu-west-1.amazonaws.com/b.c x/y/");
  EXPECT_EQ(url_of("s3://b/", {{"AWS_ENDPOINT_URL", "http://general.test"},
                               {"AWS_ENDPOINT_URL_S3", "http://[::1]:8333/\n"}}),
            "http://[::1]:8333/b ");
}

TEST(S3Settings, RefusesMistakesWithoutRepeatingThem) {
  const auto keys = variables({{"AWS_ACCESS_KEY_ID", "a"}, {"AWS_SECRET_ACCESS_KEY", "b"}});
  for (const auto* location : {"s3://", "s3:///x", "s3://id:hunter2@b/x", "s3://b/../x", "s3:/b",
                               "https://id:hunter2@host.test/b", ""}) {
    const auto opened = open_store(location, {.variables = keys});
    ASSERT_EQ(code_of(opened), ErrorCode::value_invalid) << location;
    EXPECT_EQ(opened.error().detail.find("hunter2"), std::string::npos);
  }
  for (const auto* endpoint : {"host.test:9000", "http://id:hunter2@host.test", "file:///x"}) {
    const auto text = url_of("s3://b", {{"AWS_ENDPOINT_URL", endpoint}});
    EXPECT_TRUE(text.starts_with("the S3 endpoint must") && text.find("hunter2") == text.npos);
  }
  EXPECT_FALSE(open_store("s3://b", {.variables = variables({})}));
  EXPECT_FALSE(find_s3_credentials(variables({{"AWS_ACCESS_KEY_ID", "a"}})));
  EXPECT_FALSE(find_s3_credentials(variables({{"AWS_ACCESS_KEY_ID", "a"},
                                              {"AWS_SECRET_ACCESS_KEY", "b"},
                                              {"AWS_SESSION_TOKEN", "c\r\nHost: d"}})));
}

TEST(S3Settings, ReadsTheSharedFilesBelowTheVariables) {
  const test::TempFolder home;
  ASSERT_TRUE(make_folder(home.path() / ".aws"));
  ASSERT_TRUE(write_file(home.path() / ".aws/credentials",
                         "\xef\xbb\xbf[default]\r\naws_access_key_id=one\r\n"
                         "aws_secret_access_key = s/1+=  # mine\r\n; aws_session_token = no\r\n"
                         "[ work ]\nAWS_ACCESS_KEY_ID = two\naws_secret_access_key = s2\n",
                         0600));
  ASSERT_TRUE(write_file(home.path() / ".aws/config",
                         "[default]\nregion = eu-north-1\n[profile work]\nservices = own\n"
                         "[services own]\nsqs =\n  endpoint_url = http://sqs.test\n"
                         "s3 =\n  endpoint_url = http://s3.test\n",
                         0600));
  std::map<std::string, std::string> values{{"HOME", home.path()}};
  const auto secret = [&values] {
    const auto found = find_s3_credentials(variables(values)).value();
    return found.access_key + " " + found.secret_key + found.session_token;
  };
  EXPECT_EQ(secret(), "one s/1+=");
  EXPECT_EQ(url_of("s3://b", values), "https://b.s3.eu-north-1.amazonaws.com ");
  values["AWS_PROFILE"] = "work";
  EXPECT_EQ(secret(), "two s2");
  EXPECT_EQ(url_of("s3://b", values), "http://s3.test/b ");
  values.insert({{"AWS_ACCESS_KEY_ID", "three"}, {"AWS_SECRET_ACCESS_KEY", "s3\n"}});
  EXPECT_EQ(secret(), "three s3");
}

/// The access key, the agent's URL or the error, with these variables and shared files.
std::string source_of(std::map<std::string, std::string> values,
                      const std::string& credentials = "", const std::string& config = "") {
  const test::TempFolder home;
  values["AWS_SHARED_CREDENTIALS_FILE"] = home.path() / "credentials";
  values["AWS_CONFIG_FILE"] = home.path() / "config";
  EXPECT_TRUE(write_file(home.path() / "credentials", "[default]\n" + credentials, 0600));
  EXPECT_TRUE(write_file(home.path() / "config", "[default]\n" + config, 0600));
  const auto found = find_s3_credentials(variables(std::move(values)));
  return found ? found.value().access_key + found.value().agent : found.error().detail;
}

constexpr const char* relative_uri = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
constexpr const char* full_uri = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
constexpr const char* file_keys = "aws_access_key_id = file\naws_secret_access_key = s\n";

TEST(S3Settings, TheAgentOfEcsComesAfterKeysAndBeforeAFullUri) {
  EXPECT_EQ(source_of({{relative_uri, "/v2/credentials/1"}, {full_uri, "http://localhost"}}),
            "http://169.254.170.2/v2/credentials/1");
  EXPECT_EQ(source_of({{relative_uri, "/v2"}}, file_keys), "file");
  EXPECT_EQ(source_of({{relative_uri, "/v2"}}, "", file_keys), "file");
  for (const auto* path : {".agent.invalid/", "@agent.invalid/", "3/v1"}) {
    EXPECT_THAT(source_of({{relative_uri, path}}), ::testing::HasSubstr("must begin with a slash"));
  }
}

TEST(S3Settings, AnAgentOnAnotherHostNeedsHttps) {
  for (const auto* agent : {"http://agent.invalid/", "http://localhost.invalid/",
                            "http://localhost:1@agent.invalid/", "http://127.0.0.1.invalid/",
                            "http://127.0.0.999/", "http://[::1].invalid/", "ftp://localhost/"}) {
    EXPECT_THAT(source_of({{full_uri, agent}}), ::testing::HasSubstr("must use https")) << agent;
  }
  for (const auto* agent : {"https://agent.invalid/", "http://localhost", "http://127.0.0.2:9/a",
                            "http://[::1]:9", "http://169.254.170.23/v1/credentials"}) {
    EXPECT_EQ(source_of({{full_uri, agent}}), agent);
  }
}

TEST(S3Settings, NamesAnUnsupportedSourceWhereTheSdksWouldTakeIt) {
  const std::map<std::string, std::string> agent{{full_uri, "http://localhost"}};
  for (const std::string setting :
       {"role_arn", "web_identity_token_file", "sso_account_id", "sso_role_name"}) {
    EXPECT_THAT(source_of(agent, file_keys, setting + " = x"), ::testing::StartsWith(setting));
    EXPECT_THAT(source_of(agent, file_keys + setting + " = x"), ::testing::StartsWith(setting));
  }
  for (const std::string setting : {"credential_process", "login_session"}) {
    EXPECT_THAT(source_of(agent, "", file_keys + setting + " = x"), ::testing::StartsWith(setting));
    EXPECT_EQ(source_of(agent, file_keys, setting + " = x"), "file");
  }
  EXPECT_THAT(source_of({{"AWS_WEB_IDENTITY_TOKEN_FILE", "token"}}, file_keys),
              ::testing::StartsWith("AWS_WEB_IDENTITY_TOKEN_FILE"));
}

TEST(S3Settings, KeysInVariablesWinOverARole) {
  EXPECT_EQ(source_of({{"AWS_ACCESS_KEY_ID", "a"},
                       {"AWS_SECRET_ACCESS_KEY", "b"},
                       {"AWS_WEB_IDENTITY_TOKEN_FILE", "token"}},
                      "", "role_arn = x"),
            "a");
}

TEST(S3Settings, AMistakeInTheKeysDoesNotLeadToTheAgent) {
  const std::pair<const std::string, std::string> agent{full_uri, "http://localhost"};
  EXPECT_THAT(source_of({agent, {"AWS_ACCESS_KEY_ID", "a"}}), ::testing::HasSubstr("set both"));
  EXPECT_THAT(source_of({agent}, "aws_access_key_id = a"), ::testing::HasSubstr("set both"));
  EXPECT_THAT(source_of({agent, {"AWS_PROFILE", "wrok"}}), ::testing::HasSubstr("has the profile"));
}

}  // namespace
}  // namespace hearth::store
