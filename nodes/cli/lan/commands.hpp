#pragma once

#include "nodes/cli/command.hpp"

namespace hearth::cli {

/// visit start|status|allow|end.
void add_visit_commands(CLI::App& app, Invocation& invocation);
/// screen ls|approve|end|address|phones.
void add_screen_commands(CLI::App& app, Invocation& invocation);
/// dlna status|on|off, and network approve|forget.
void add_dlna_commands(CLI::App& app, Invocation& invocation);
/// play, m3u and the group renderer.
void add_play_commands(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
