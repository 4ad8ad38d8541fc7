#pragma once

#include "sim/run/people.hpp"

namespace hearth::sim {

/// Signs a phone in at some home, and lets it play on screens with the real `ScreenPolicy` until
/// its login is revoked. Then the next phone begins. Screens try every code and URL that they have
/// seen, for any item and from any network. Some become the household's TV, and anybody gives them
/// orders. P13 is broken where the policy admits more or less than a model of it does.
void keep_using_screens(People& people);

}  // namespace hearth::sim
