#pragma once

#include <cstddef>
#include <initializer_list>
#include <memory>
#include <utility>
#include <vector>

namespace hearth {

/// SharedVector is a vector whose copies share their elements until one of them is edited (copy on
/// write). It suits large values that many hold and few change, such as the node list of every
/// machine in a process. Copies may live on different threads.
template <class Element>
class SharedVector {
 public:
  using Vector = std::vector<Element>;
  using value_type = Element;
  using const_iterator = typename Vector::const_iterator;

  SharedVector() = default;
  SharedVector(Vector elements) : elements_(std::make_shared<Vector>(std::move(elements))) {}
  SharedVector(std::initializer_list<Element> elements) : SharedVector(Vector(elements)) {}

  operator const Vector&() const { return get(); }
  [[nodiscard]] const Vector& get() const {
    static const Vector none;
    return elements_ ? *elements_ : none;
  }

  [[nodiscard]] const_iterator begin() const { return get().begin(); }
  [[nodiscard]] const_iterator end() const { return get().end(); }
  [[nodiscard]] std::size_t size() const { return get().size(); }
  [[nodiscard]] bool empty() const { return get().empty(); }
  [[nodiscard]] const Element& front() const { return get().front(); }
  [[nodiscard]] const Element& back() const { return get().back(); }
  [[nodiscard]] const Element& operator[](std::size_t place) const { return get()[place]; }

  /// Do not write through the result once this vector has been copied.
  [[nodiscard]] Vector& edit() {
    if (elements_.use_count() != 1) {
      elements_ = std::make_shared<Vector>(get());
    }
    return *elements_;
  }
  [[nodiscard]] Element& operator[](std::size_t place) { return edit()[place]; }
  void push_back(Element element) { edit().push_back(std::move(element)); }
  void pop_back() { edit().pop_back(); }

  friend bool operator==(const SharedVector& left, const SharedVector& right) {
    return left.elements_ == right.elements_ || left.get() == right.get();
  }

 private:
  std::shared_ptr<Vector> elements_;
};

}  // namespace hearth
