#pragma once

#include <concepts>
#include <memory>
#include <type_traits>
#include <utility>

namespace hearth {

/// SharedValue holds an immutable value behind a pointer, and its copies share that value. Only
/// code that makes or reads one needs the definition of `T`.
template <class T>
class SharedValue {
 public:
  template <class Value>
  requires(!std::same_as<Value, SharedValue> && std::convertible_to<Value, T>)
      SharedValue(Value value)
      : value_(std::make_shared<const T>(std::move(value))) {}

  const T& operator*() const { return *value_; }

 private:
  std::shared_ptr<const T> value_;
};

}  // namespace hearth
