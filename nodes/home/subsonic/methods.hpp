#pragma once
// The API's methods, in groups. Each runs for an authenticated call, and returns its answer.

#include "nodes/home/subsonic/call.hpp"

#include <functional>
#include <map>
#include <string_view>

namespace hearth::subsonic {

using Method = std::function<Task<Answer>(Call&)>;
using Methods = std::map<std::string_view, Method>;

/// The only method that needs no credentials.
Task<Answer> get_extensions(Call& call);

/// Answers with the bytes of `fetch`, whose home and item it fills in. Errors become Subsonic's.
[[nodiscard]] Answer serve_item(Call& call, const home::Item& item, media::Fetch fetch,
                                http::Fields fields);

void add_system_methods(Methods& methods);
void add_browsing_methods(Methods& methods);
void add_list_methods(Methods& methods);
void add_playlist_methods(Methods& methods);
void add_personal_methods(Methods& methods);
void add_media_methods(Methods& methods);
void add_discovery_methods(Methods& methods);
void add_lyrics_methods(Methods& methods);
void add_share_methods(Methods& methods);
void add_transcoding_methods(Methods& methods);
void add_video_methods(Methods& methods);
/// Empty lists and errors for the features that Hearth lacks.
void add_unsupported_methods(Methods& methods);

}  // namespace hearth::subsonic
