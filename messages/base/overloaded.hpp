#pragma once

#include <type_traits>

namespace hearth {

/// Overloaded joins one lambda for each alternative of a variant into a visitor.
template <class... Cases>
struct Overloaded : Cases... {
  using Cases::operator()...;
};

template <class... Cases>
Overloaded(Cases...) -> Overloaded<Cases...>;

/// With this, one case of a visitor can take several alternatives, and name them all.
template <class Type, class... Listed>
concept OneOf = (std::is_same_v<std::remove_const_t<Type>, Listed> || ...);

}  // namespace hearth
