#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

namespace hearth::http {

/// SourceCensus groups connections by their source, and says who gives way when they are too many.
/// A connection with a lower number is older.
class SourceCensus {
 public:
  using Numbers = std::set<std::uint64_t>;

  void add(const std::string& source, std::uint64_t number);
  /// Does nothing if the connection is not counted.
  void remove(const std::string& source, std::uint64_t number);

  [[nodiscard]] std::size_t size() const { return size_; }
  /// The connections of the source that has the most; among equals, of the one with the oldest.
  /// Null if there are none. The result is valid until the next change.
  [[nodiscard]] const Numbers* heaviest() const;
  /// The connections of which one must go after `source` has added one, or null if all may stay.
  [[nodiscard]] const Numbers* crowd(const std::string& source, std::size_t per_source_max,
                                     std::size_t total_max) const;

 private:
  std::map<std::string, Numbers> by_source_;  ///< No set is empty.
  std::size_t size_ = 0;
};

}  // namespace hearth::http
