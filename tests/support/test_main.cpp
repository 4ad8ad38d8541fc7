#include "tests/support/suite.hpp"

#include <gmock/gmock.h>

int main(int argc, char** argv) {
  testing::InitGoogleMock(&argc, argv);
  if (!hearth::suite::is_long_run()) {
    // What follows the first hyphen of a filter is left out.
    const auto filter = GTEST_FLAG_GET(filter);
    const bool has_hyphen = filter.find('-') != std::string::npos;
    GTEST_FLAG_SET(filter, filter + (has_hyphen ? ":" : "-") + "Long*");
  }
  return RUN_ALL_TESTS();
}
