// Amounts as people say them, and usage as commands print it.

#include "nodes/common/account/usage_text.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

namespace hearth::cli {
namespace {

using directory::UsageShown;

const UsageShown some{24'323, {12'300'000'000, 999}, 500'000'000'000, 0, {}};

TEST(ReadQuota, TakesANumberAndAUnit) {
  EXPECT_EQ(read_quota("1500").value(), 1500U);
  EXPECT_EQ(read_quota("1500B").value(), 1500U);
  EXPECT_EQ(read_quota("7kB").value(), 7000U);
  EXPECT_EQ(read_quota("500GB").value(), 500'000'000'000U);
  EXPECT_EQ(read_quota("18446744073709551615").value(), ~std::uint64_t{0});
  for (const auto* wrong : {"", "0", "0GB", "GB", "-1", "1,5GB", "0.0001kB", "5GBs",
                            "18446744073709551616", "99999999TB"}) {
    EXPECT_EQ(read_quota(wrong).error().code, ErrorCode::value_invalid) << wrong;
  }
}

TEST(UsageText, IsTheSameForPeopleAndPrograms) {
  EXPECT_EQ(usage_text(some),
            "used      12.3 GB to players, 999 B to homes, in 2026-12\nquota     500.0 GB\n");
  const auto json = nlohmann::json::parse(usage_json(some));
  EXPECT_EQ(json["month"], "2026-12");
  EXPECT_EQ(json["toPlayers"], 12'300'000'000);
  EXPECT_EQ(json["quota"], 500'000'000'000);
  EXPECT_EQ(json["usedUp"], false);
  EXPECT_TRUE(json["before"].is_null());
}

TEST(UsageText, HasTheMonthBefore) {
  auto shown = some;
  shown.month_before = some.month - 2;
  shown.used_before = {1000, 2};
  EXPECT_NE(usage_text(shown).find("\nbefore    1.0 kB to players, 2 B to homes, in 2026-10\n"),
            std::string::npos);
  const auto before = nlohmann::json::parse(usage_json(shown))["before"];
  EXPECT_EQ(before["month"], "2026-10");
  EXPECT_EQ(before["toPlayers"], 1000);
}

TEST(UsageText, SaysWhenNothingIsLeftAndWhenThereIsNoLimit) {
  auto shown = some;
  shown.quota = 1000;
  EXPECT_NE(usage_text(shown).find("quota     1.0 kB, used up"), std::string::npos);
  shown.quota = 0;
  EXPECT_NE(usage_text(shown).find("quota     no limit\n"), std::string::npos);
  EXPECT_TRUE(nlohmann::json::parse(usage_json(shown))["quota"].is_null());
}

}  // namespace
}  // namespace hearth::cli
