#pragma once
// Source: UPnP ContentDirectory:1, section 2.5.5.

#include "messages/base/result.hpp"
#include "nodes/home/dlna/object_tree.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace hearth::dlna {

inline constexpr std::string_view search_capabilities =
    "@id,@parentID,@refID,dc:title,dc:creator,dc:date,upnp:class,upnp:artist,upnp:album,"
    "upnp:genre,upnp:originalTrackNumber,res@size";

enum class Verdict : std::uint8_t { never, maybe, always };

/// Pairs of "@id" or "@parentID" and a value.
using IdConditions = std::set<std::pair<std::string, std::string>>;

/// SearchCriteria is a parsed search expression. Comparisons ignore case. A property that an
/// object lacks satisfies only "exists false".
class SearchCriteria {
 public:
  static constexpr std::size_t bytes_max = 4096;
  static constexpr std::size_t depth_max = 16;
  static constexpr std::size_t comparisons_max = 64;

  struct Node;

  /// Errors: `value_invalid`.
  [[nodiscard]] static Result<SearchCriteria> parse(const std::string& text);

  /// `container` is where the item is listed.
  [[nodiscard]] bool matches(const ObjectId& container, const home::Item& item) const;
  /// What can be said of an object from its class alone.
  [[nodiscard]] Verdict verdict(const ClassInfo& type) const;
  /// A query for which the home's search finds every match of this class. Empty: there is none.
  [[nodiscard]] std::string required_words(const ClassInfo& type) const;
  /// Every match satisfies one of these. Empty: the expression does not restrict ids.
  [[nodiscard]] IdConditions required_ids() const;

 private:
  std::shared_ptr<const Node> root_;
};

}  // namespace hearth::dlna
