// Not `#pragma once`, which has no effect when this file itself is linted.
#ifndef HEARTH_KJ_COMPARE
#define HEARTH_KJ_COMPARE

// Cap'n Proto 0.9 relies on a reversed `operator==`, which clang 16 and later no longer consider
// there (P2468). The linter reads this declaration first, and nothing is compiled with it.

namespace kj {

class StringPtr;
bool operator==(const char* left, const StringPtr& right);

}  // namespace kj

#endif
