#pragma once

#include <cstdint>

namespace hearth::link {

// Bits in the correlation of an introduction. Each names frames that the sender understands.
inline constexpr std::uint64_t feature_node_lists = 1;  ///< `list_version` and `node_list`.
inline constexpr std::uint64_t feature_time = 2;        ///< `time_request` and `time`.
inline constexpr std::uint64_t feature_views = 4;       ///< See `home::needs_views`.
inline constexpr std::uint64_t feature_edge = 8;        ///< The messages of `messages/edge`.
inline constexpr std::uint64_t feature_access = 16;     ///< `home::AccessQuestion`.
inline constexpr std::uint64_t feature_fleet = 32;      ///< `fleet::ChangeFleet`.
inline constexpr std::uint64_t feature_service = 64;    ///< Avatars and suspended accounts.
inline constexpr std::uint64_t feature_parking = 128;   ///< Data connections may wait.
inline constexpr std::uint64_t feature_direct = 256;    ///< Direct paths to a home.
inline constexpr std::uint64_t feature_spares = 512;    ///< Spare connections of directories.
inline constexpr std::uint64_t feature_small = 1024;    ///< Small objects on the session.
inline constexpr std::uint64_t feature_persons = 2048;  ///< Persons, and personal data as a whole.
inline constexpr std::uint64_t feature_lan = 4096;      ///< Sessions in the home's own network.
inline constexpr std::uint64_t feature_films = 8192;    ///< See `home::needs_films`.
inline constexpr std::uint64_t feature_idle = 16'384;   ///< `beat`, `wake` and `detour`.
inline constexpr std::uint64_t feature_erase = 32'768;  ///< `home::ErasePerson`.
inline constexpr std::uint64_t feature_playlists = 65'536;  ///< See `home::feature_needed`.
/// A client plays `Item::parts` and `Item::versions`. They came with the same version.
inline constexpr std::uint64_t feature_cards = feature_playlists;
/// A home takes `relay::LeaveRelay` for one browser's connection.
inline constexpr std::uint64_t feature_wind_down = 16'777'216;
/// Super-peers report short addresses with their presence.
inline constexpr std::uint64_t feature_names = 1'048'576;
inline constexpr std::uint64_t feature_agreement = 2'097'152;  ///< `directory::CompareService`.
/// `home::HideSeries`, `UnhideSeries`, `RestoreProgress` and `ConfirmLink`.
inline constexpr std::uint64_t feature_heirs = 33'554'432;
/// `edge::ListTroubles`, and the reports in `edge::IntroduceEdge`.
inline constexpr std::uint64_t feature_troubles = 67'108'864;
inline constexpr std::uint64_t feature_history = 536'870'912;       ///< `home::UndoChange`.
inline constexpr std::uint64_t feature_roster = 1'073'741'824;      ///< `fleet::ReportServer`.
inline constexpr std::uint64_t feature_forgetting = 2'147'483'648;  ///< `home::ForgetHistory`.

/// What every node of 0.8 and 0.9 announces, in every role. Those of 0.7 and earlier lack some.
inline constexpr std::uint64_t feature_floor =
    feature_time | feature_views | feature_edge | feature_access | feature_fleet | feature_service |
    feature_parking | feature_direct | feature_spares | feature_small | feature_persons |
    feature_lan | feature_films | feature_idle | feature_erase | feature_playlists | feature_names |
    feature_agreement | feature_wind_down | feature_heirs | feature_troubles | feature_history |
    feature_roster | feature_forgetting;

/// Whether a peer that announces `features` is too old to be served, or to be asked.
[[nodiscard]] constexpr bool is_outdated(std::uint64_t features) {
  return (features & feature_floor) != feature_floor;
}

/// In the three bits from here, a server says how large it is. A size of n above 0 stands for at
/// least `LinkLimits::sessions_many` times 2^(n-1) sessions.
inline constexpr unsigned size_shift = 32;
inline constexpr std::uint64_t size_max = 7;
/// From this bit upward, a home names its release: patch, minor and major, in a byte each.
inline constexpr unsigned release_shift = 39;
/// This bit names no frames. The server is sending callers away.
inline constexpr std::uint64_t sign_of_overload = std::uint64_t{1} << 63U;

}  // namespace hearth::link
