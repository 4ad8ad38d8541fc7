#include "nodes/common/process/root_census_file.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <fmt/format.h>
#include <sstream>

namespace hearth::cli {
namespace {

constexpr const char* root_census_file = "root_census";
constexpr std::size_t root_census_bytes_max = 128;

}  // namespace

Result<void> write_root_census(const std::filesystem::path& data, const link::RootCensus& census) {
  if (std::error_code ignored; census == link::RootCensus{}) {
    std::filesystem::remove(data / root_census_file, ignored);
    return {};
  }
  return write_file(data / root_census_file,
                    fmt::format("{} {} 0 {}\n", census.following, census.behind, census.servers),
                    0644);
}

link::RootCensus read_root_census(const std::filesystem::path& data) {
  link::RootCensus census;
  if (const auto text = read_text_file(data / root_census_file, root_census_bytes_max)) {
    std::int64_t unused = 0;  // Release 0.9 reads and writes four numbers.
    std::istringstream(text.value()) >> census.following >> census.behind >> unused >>
        census.servers;
  }
  return census;
}

}  // namespace hearth::cli
