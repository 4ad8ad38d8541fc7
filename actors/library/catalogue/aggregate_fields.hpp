#pragma once
// The fields of a plain struct, found without naming them.

#include <cstddef>
#include <tuple>

namespace hearth::home {

namespace reflection {

struct AnyField {
  template <class Field>
  operator Field() const;
};

/// The number of initialisers that `Struct` takes at most.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"
#pragma GCC diagnostic ignored "-Wconversion"
template <class Struct, class... Fields>
constexpr std::size_t field_count() {
  if constexpr (requires { Struct{Fields{}..., AnyField{}}; }) {
    return field_count<Struct, Fields..., AnyField>();
  } else {
    return sizeof...(Fields);
  }
}
#pragma GCC diagnostic pop

}  // namespace reflection

#define HEARTH_FIELDS(count, ...)                               \
  if constexpr (reflection::field_count<Struct>() == (count)) { \
    auto& [__VA_ARGS__] = value;                                \
    return std::tie(__VA_ARGS__);                               \
  }

/// A tuple of references to the fields of `value`, which has no base class and no C array.
template <class Struct>
auto fields_of(Struct& value) {
  HEARTH_FIELDS(1, a)
  HEARTH_FIELDS(2, a, b)
  HEARTH_FIELDS(3, a, b, c)
  HEARTH_FIELDS(4, a, b, c, d)
  HEARTH_FIELDS(5, a, b, c, d, e)
  HEARTH_FIELDS(6, a, b, c, d, e, f)
  HEARTH_FIELDS(7, a, b, c, d, e, f, g)
  HEARTH_FIELDS(8, a, b, c, d, e, f, g, h)
  HEARTH_FIELDS(9, a, b, c, d, e, f, g, h, i)
  HEARTH_FIELDS(10, a, b, c, d, e, f, g, h, i, j)
  HEARTH_FIELDS(11, a, b, c, d, e, f, g, h, i, j, k)
  HEARTH_FIELDS(12, a, b, c, d, e, f, g, h, i, j, k, l)
  HEARTH_FIELDS(13, a, b, c, d, e, f, g, h, i, j, k, l, m)
  HEARTH_FIELDS(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n)
  HEARTH_FIELDS(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o)
  HEARTH_FIELDS(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p)
  HEARTH_FIELDS(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q)
  HEARTH_FIELDS(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r)
  HEARTH_FIELDS(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s)
  HEARTH_FIELDS(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t)
  HEARTH_FIELDS(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u)
  HEARTH_FIELDS(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v)
  HEARTH_FIELDS(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w)
  HEARTH_FIELDS(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x)
  HEARTH_FIELDS(25, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y)
  HEARTH_FIELDS(26, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z)
}

#undef HEARTH_FIELDS

}  // namespace hearth::home
