// Stands before the header of Cap'n Proto 0.9, whose <capnp/blob.h> relies on reversed comparisons
// that today's compilers no longer consider there (P2468).
#include_next <kj/string.h>

#ifndef HEARTH_KJ_STRING
#define HEARTH_KJ_STRING

namespace kj {

inline bool operator==(const char* left, const StringPtr& right) {
  return StringPtr(left) == right;
}

inline bool operator!=(const char* left, const StringPtr& right) {
  return StringPtr(left) != right;
}

}  // namespace kj

#endif
