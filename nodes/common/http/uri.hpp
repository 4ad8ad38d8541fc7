#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::http {

/// The names and values of a query, decoded ("+" is a space), in order.
class Query {
 public:
  /// Nothing where the encoding is broken.
  [[nodiscard]] static std::optional<Query> parse(std::string_view text);

  [[nodiscard]] std::optional<std::string> find(std::string_view name) const;
  [[nodiscard]] std::size_t count(std::string_view name) const;

 private:
  std::vector<std::pair<std::string, std::string>> entries_;
};

}  // namespace hearth::http
