#pragma once

#include "messages/seal/endpoint.hpp"
#include "nodes/home/roles/lan_options.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli::up {

/// Options of `hearth up`, checked.
struct Options {
  std::filesystem::path data;                ///< Absolute.
  std::vector<std::filesystem::path> media;  ///< Absolute; at least one.
  std::vector<std::string> regions;          ///< No doubles; none: all that there have been.
  std::uint32_t directories = 0;             ///< In each; 0: as many as there have been.
  seal::Endpoint http;
  std::filesystem::path ready_file;  ///< Absolute, or empty.
  std::string log_level = "info";
  bool is_quiet = false;  ///< Prints a summary in place of the logs.
  bool json = false;
  bool drills = false;       ///< Takes orders that break it, also from a page that it serves.
  bool has_samples = false;  ///< `media` is the sample library.
  /// Of the emulated network between its processes. Nothing: they use the loopback interface.
  std::optional<std::uint8_t> subnet;
  bool follow_symlinks = false;
  std::string sweep_period = {};  ///< As typed. The home checks it.
  LanOptions lan = {};            ///< Of the gateway.
  bool has_edge = false;          ///< With a throw-away CA, and HTTPS at the home.
  std::string store = {};         ///< The location that all servers share.
  std::string direct = "off";     ///< The home's `--direct`.
};

}  // namespace hearth::cli::up
