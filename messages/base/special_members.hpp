#pragma once
// The special members of a large struct take kilobytes of code, in every unit that copies, moves or
// destroys it. These macros have them compiled once. The struct is then no aggregate.

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is the name of a type.

/// It stands in the struct.
#define HEARTH_DECLARE_SPECIAL_MEMBERS(Type) \
  Type();                                    \
  Type(const Type& other);                   \
  Type(Type&& other) noexcept;               \
  Type& operator=(const Type& other);        \
  Type& operator=(Type&& other) noexcept;    \
  ~Type()

/// It stands in one source file.
#define HEARTH_DEFINE_SPECIAL_MEMBERS(Type)               \
  Type::Type() = default;                                 \
  Type::Type(const Type& other) = default;                \
  Type::Type(Type&& other) noexcept = default;            \
  Type& Type::operator=(const Type& other) = default;     \
  Type& Type::operator=(Type&& other) noexcept = default; \
  Type::~Type() = default

// NOLINTEND(bugprone-macro-parentheses)
