#pragma once

#include "messages/base/result.hpp"
#include "messages/directory/support_messages.hpp"

#include <string_view>
#include <vector>

namespace hearth::cli {

/// What an operator may mean by `typed`: an account's name or id, a home's label or id, a short
/// address, or any URL of a home under `domain`. A word that may be a label or an id may be a name
/// too, so there can be several questions. Of a URL they have only the label or the name, and no
/// error repeats its path, which may hold a link's secret. Errors: `value_invalid`.
[[nodiscard]] Result<std::vector<directory::FindSubscriber>> meanings_of(std::string_view typed,
                                                                         std::string_view domain);

/// The only meaning of `typed` as a name. Errors: `value_invalid`.
[[nodiscard]] Result<std::vector<directory::FindSubscriber>> meaning_as_name(
    std::string_view typed);

}  // namespace hearth::cli
