#pragma once
// What a home's options mean for its machine, its scanner and its stream server.

#include "actors/roles/home_role.hpp"
#include "nodes/home/local/stream_server.hpp"
#include "nodes/home/roles/home_settings.hpp"
#include "nodes/home/scan/scanner.hpp"

#include <memory>

namespace hearth::cli {

[[nodiscard]] HomeSettings settings_of(const HomeOptions& options,
                                       home::RevocationPort revocations);
[[nodiscard]] home::ScannerOptions scanner_options(const HomeOptions& options);
[[nodiscard]] home::StreamServerOptions stream_options(
    const HomeOptions& options, std::shared_ptr<media::SlowFilms> slow_films);

}  // namespace hearth::cli
