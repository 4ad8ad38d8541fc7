#pragma once
// What only the page of `hearth up` can do: kill and start its servers, and open its home.

#include "nodes/common/client/api_client.hpp"
#include "nodes/common/http/router.hpp"

#include <filesystem>

namespace hearth::cli {

/// Answers with `json`, or with the problem that it is.
void respond_with(const http::ExchangePtr& exchange, const Result<Json>& json);

/// `data` is the folder of a `hearth up` that takes orders. With `has_sample_home`, its home serves
/// phones and TVs on the loopback. The handlers block while they ask the supervisor or the home.
void add_demo_routes(http::Router& router, const std::filesystem::path& data, bool has_sample_home);

}  // namespace hearth::cli
