#include "messages/home/item.hpp"

namespace hearth::home {

HEARTH_DEFINE_SPECIAL_MEMBERS(Item);

}  // namespace hearth::home
