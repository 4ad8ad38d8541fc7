#pragma once

#include <cstddef>

namespace hearth::fuzz {

/// CostGuard aborts the process if, while it lives, one input costs more than its size allows. It
/// counts allocated bytes and processor time, so a busy machine does not change the verdict.
class CostGuard {
 public:
  explicit CostGuard(std::size_t input_bytes);
  CostGuard(const CostGuard&) = delete;
  CostGuard& operator=(const CostGuard&) = delete;
  ~CostGuard();
};

}  // namespace hearth::fuzz
