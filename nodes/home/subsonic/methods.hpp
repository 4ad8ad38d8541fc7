#pragma once
// The API's methods, in groups. Each runs for an authenticated call and answers it.

#include "nodes/home/subsonic/call.hpp"

#include <functional>
#include <map>
#include <string_view>

namespace hearth::subsonic {

using Method = std::function<void(const CallPtr&)>;
using Methods = std::map<std::string_view, Method>;

/// The only method that needs no credentials.
void get_extensions(const CallPtr& call);

/// Answers with the bytes of `fetch`, whose home and item it fills in. Errors become Subsonic's.
void serve_item(const CallPtr& call, const home::Item& item, media::Fetch fetch,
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
