// The main function of every test program. `--files=A:B` runs only the cases of those sources.

#include "messages/base/invariant.hpp"
#include "tests/support/suite.hpp"

#include <gmock/gmock.h>

#include <string>
#include <string_view>

namespace {

void leave_out(const std::string& patterns) {
  // What follows the first hyphen of a filter is left out.
  const auto filter = GTEST_FLAG_GET(filter);
  const bool has_hyphen = filter.find('-') != std::string::npos;
  GTEST_FLAG_SET(filter, filter + (has_hyphen ? ":" : "-") + patterns);
}

/// `files` are paths below tests/, each between two colons.
void keep_cases_of(const std::string& files) {
  constexpr std::string_view folder = "tests/";
  const auto& all = *testing::UnitTest::GetInstance();
  std::string others;
  for (int i = 0; i < all.total_test_suite_count(); ++i) {
    const auto& suite = *all.GetTestSuite(i);
    for (int j = 0; j < suite.total_test_count(); ++j) {
      const std::string file = suite.GetTestInfo(j)->file();
      const auto path = file.substr(file.rfind(folder) + folder.size());
      if (files.find(':' + path + ':') == std::string::npos) {
        others += std::string(suite.name()) + '.' + suite.GetTestInfo(j)->name() + ':';
      }
    }
  }
  leave_out(others);
}

}  // namespace

int main(int argc, char** argv) {
  testing::InitGoogleMock(&argc, argv);
  hearth::set_invariants_fatal();
  constexpr std::string_view option = "--files=";
  if (argc > 1 && std::string_view(argv[1]).starts_with(option)) {
    keep_cases_of(':' + std::string(argv[1]).substr(option.size()) + ':');
  }
  if (!hearth::suite::is_long_run()) {
    leave_out("Long*");
  }
  return RUN_ALL_TESTS();
}
