// Nothing here makes a request.

#include "nodes/common/store/s3_settings.hpp"

#include "nodes/common/support/files.hpp"
#include "tests/nodes/common/store/store_testing.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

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

}  // namespace
}  // namespace hearth::store
