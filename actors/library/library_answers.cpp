// LibraryMachine: what clients ask of it.

#include "actors/library/entries/item_id.hpp"
#include "actors/library/entries/kept_pictures.hpp"
#include "actors/library/entries/motion_photos.hpp"
#include "actors/library/library_machine.hpp"
#include "actors/library/library_notices.hpp"
#include "actors/library/links/link_contents.hpp"
#include "actors/library/links/linked_item.hpp"
#include "actors/library/links/linked_playlists.hpp"
#include "actors/library/lists/history_lists.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/whole_film.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/names.hpp"
#include "messages/base/probe.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace hearth::home {

namespace {

StreamHeader refusal(ErrorCode code) {
  StreamHeader header;
  header.error = static_cast<std::uint16_t>(code);
  return header;
}

template <class Value>
Result<LibraryAnswer> as_answer(Result<Value> value) {
  return value ? Result<LibraryAnswer>(std::move(value.value())) : value.error();
}

StreamSource file_source(const CatalogueEntry& entry, const Item& shown) {
  StreamSource source{entry.folder, entry.path, entry.item.size, entry.mtime_ns, entry.inode};
  source.item = shown;
  source.disk = entry.disk;
  source.fingerprint = entry.fingerprint;
  source.cut = entry.cut;
  return source;
}

/// The item or list that the question reads, or zero.
ItemId subject_asked(const LibraryQuestion& question) {
  return std::visit(
      [](const auto& each) {
        if constexpr (requires { each.parent; }) {
          return each.parent;
        } else if constexpr (std::is_same_v<decltype(each), const ShowItem&>) {
          return each.item;
        } else {
          return ItemId{};
        }
      },
      question);
}

/// The node knows the folder of kept pictures, and fills it in.
FoundStream found_kept(std::string path, const Item& shown, const StreamRequest& request) {
  const auto format = request.rendition.format;
  if (format != RenditionFormat::original && format != RenditionFormat::jpeg) {
    return {refusal(ErrorCode::not_convertible), {}};
  }
  return {{0, shown.version, 0, request.offset, {}},
          {.folder = {}, .path = std::move(path), .art_file = true, .item = shown}};
}

/// A retry is no further play, so this has to be asked before the change is made.
bool asks_for_last_plays(const LibraryQuestion& question) {
  const auto* browse = std::get_if<BrowseItems>(&question);
  const auto* search = std::get_if<SearchItems>(&question);
  const auto is_by_last_play = [](const ItemId& list) {
    return list == view_id(View::history) || list == view_id(View::played_albums);
  };
  return (browse != nullptr && !browse->options.lists_history && is_by_last_play(browse->parent)) ||
         (search != nullptr && is_by_last_play(search->parent));
}

/// Tells whoever awaits a scan that it waits for room. The problems of the last one give way.
void note_wait_for_room(const std::vector<std::string>& folders, ScanShown& scan) {
  constexpr std::size_t named_max = 16;
  scan.problems_left_out += std::exchange(scan.problems, {}).size();
  for (std::size_t i = 0; i < std::min(folders.size(), named_max); ++i) {
    scan.problems.push_back({Bytes(folders[i].begin(), folders[i].end()), "disk_full"});
  }
  std::ranges::sort(scan.problems, {}, &ScanProblem::path);
}

}  // namespace

/// A change or a list waits for the relinking. A file is shown with the marks that it has so far.
bool LibraryMachine::catch_up(const LibraryQuestion& question, const LibraryCaller& caller,
                              const PersonalStep& step, WorkBudget& budget) {
  if (is_disk_full_) {
    return true;
  }
  if (!std::holds_alternative<PersonalChange>(question) &&
      is_plain_subject(catalogue_.store(), subject_asked(question))) {
    WorkBudget first_step;
    has_personal_work_ = !personal_.meet(caller, step, first_step) || has_personal_work_;
    return true;
  }
  if (is_between_scans_ && has_personal_work_) {
    has_personal_work_ = !personal_.advance(step, budget);
  }
  return !(is_between_scans_ && has_personal_work_) && personal_.meet(caller, step, budget);
}

bool LibraryMachine::prepare(const LibraryQuestion& question, const LibraryCaller& caller,
                             const LibraryEffects& effects) {
  const PersonalStep step{catalogue_, index_, effects.appends};
  WorkBudget budget;
  const auto is_current = [&] { return catch_up(question, caller, step, budget); };
  const auto has_smart_songs = [&](const ItemId& container, const std::vector<ItemId>& within) {
    const auto narrowed = personal_.view_for(caller, catalogue_).within(within);
    return index_.prepare(container, narrowed, budget) &&
           prepare_smart_playlists(index_.items(narrowed), container, budget);
  };
  if (const auto* query = std::get_if<BrowseItems>(&question)) {
    return is_current() && has_smart_songs(query->parent, query->within) &&
           index_.prepare(*query, personal_.view_for(caller, catalogue_), budget);
  }
  if (const auto* query = std::get_if<SearchItems>(&question)) {
    return has_smart_songs(query->parent, query->within) && is_current() &&
           index_.prepare(*query, personal_.view_for(caller, catalogue_), budget);
  }
  if (const auto* query = std::get_if<ShowItem>(&question)) {
    return has_smart_songs(query->item, query->within) && is_current();
  }
  const auto* wanted = std::get_if<PersonalChange>(&question);
  return wanted == nullptr || (is_current() && personal_.prepare(*wanted, caller, step, budget));
}

bool LibraryMachine::prepare_link(const ItemId& root, const FamilyScopes& family) const {
  const auto slot = catalogue_.store().find(root);
  const bool is_folder = slot != no_slot && catalogue_.store().at(slot).is_folder();
  const auto view = view_for_links(family);
  WorkBudget budget;
  return index_.prepare(root, is_folder ? view.within({root}) : view, budget) &&
         prepare_smart_playlists(index_.items(view), root, budget);
}

Result<LibraryAnswer> LibraryMachine::answer(const LibraryQuestion& question,
                                             const LibraryCaller& caller,
                                             const LibraryEffects& effects) {
  const PersonalStep step{catalogue_, index_, effects.appends};
  const auto* wanted = std::get_if<PersonalChange>(&question);
  if (is_disk_full_ && (wanted != nullptr ? !wanted->is<ForgetHistory>()
                                          : std::holds_alternative<StartRescan>(question))) {
    return no_room_for_changes();
  }
  auto budget = WorkBudget::unlimited();
  static_cast<void>(catch_up(question, caller, step, budget));
  if (!is_disk_full_ && subject_asked(question) == view_id(View::playlists)) {
    personal_.drop_copies_of_files(caller, step);
  }
  if (const auto* query = std::get_if<ShowItem>(&question);
      query != nullptr && query->follows_heirs && !is_disk_full_) {
    if (const auto moved = personal_.find_heirs({query->item}, caller, step); !moved.empty()) {
      return answer(ShowItem{moved.at(query->item).heirs.front().id, query->within}, caller,
                    effects);
    }
  }
  const auto view = personal_.view_for(caller, catalogue_);
  if (!caller.tv.is_zero() && asks_for_last_plays(question)) {
    return LibraryAnswer(ItemsPage{});  // A play does not say where it was made.
  }
  if (const auto* query = std::get_if<BrowseItems>(&question)) {
    // A link browses the index with its owner's data, so the history is not answered there.
    return as_answer(query->options.lists_history
                         ? history_page(index_.items(view.within(query->within)), *query)
                         : index_.browse(*query, view));
  }
  if (const auto* query = std::get_if<SearchItems>(&question)) {
    return as_answer(index_.search(*query, view));
  }
  if (const auto* query = std::get_if<ShowItem>(&question)) {
    return as_answer(index_.show(*query, view));
  }
  if (const auto* query = std::get_if<FindFolder>(&question)) {
    return as_answer(find_folder(*query, view));
  }
  if (wanted != nullptr) {
    const bool is_play = wanted->is<CountPlay>() && !view.personal().has_applied(wanted->id);
    auto changed = personal_.change(*wanted, caller, step);
    if (const auto notice = notice_of(*wanted, is_play, changed, caller)) {
      effects.notify(*notice);
    }
    has_personal_work_ = has_personal_work_ || personal_.has_backlog();
    want_proofs_of_marked_photos();
    // Only an import's last part is short. Warming the lists between parts would double its cost.
    if (wanted->is_import() && wanted->described().size() < imported_items_max) {
      warm(caller);
    } else if (wanted->is<ImportMarks>()) {
      std::erase_if(cold_, [&](const auto& each) { return each.account == caller.account; });
    }
    return as_answer(std::move(changed));
  }
  if (!caller.scope.is_all()) {
    return Error{ErrorCode::not_allowed, "a guest may look for items, no more"};
  }
  if (std::holds_alternative<StartRescan>(question)) {
    start_scan(effects);
  }
  auto scan = shown();
  count_playlist_files(index_.items(view), scan);
  add_rule_problems(index_.items(view), scan);
  if (is_disk_full_ && scan_.is_awaited()) {
    note_wait_for_room(catalogue_.media_folders(), scan);
  }
  return LibraryAnswer(std::move(scan));
}

// ---- links ----

LibraryView LibraryMachine::view_for_links(const FamilyScopes& family) const {
  auto owner =
      personal_.view_for({.scope = LibraryScope::all(), .family_scopes = family}, catalogue_);
  owner.set_account({}, owner.personal());
  return owner;
}

LinkedItem LibraryMachine::linked(const ItemId& root) const {
  return {index_, view_for_links(), root};
}

Result<LinkedItem> LibraryMachine::open_link(const Grant& link, const FamilyScopes& family) const {
  auto view = view_for_links(family);
  const auto files = files_of_link(link, index_.items(view));
  if (files.is_another_item || std::ranges::count(scan_.unsettled_folders(), link.item) != 0) {
    return Error{ErrorCode::item_gone, "what this link was made for is gone"};
  }
  if (!files.withheld.empty() || files.has_alias) {
    const auto known =
        LinkUpdates{index_.items(view), personal_.known(), link_salt_}.followed(link, nullptr);
    const auto narrowed = view.of_account({}, scope_of_given(files, view.store()));
    return LinkedItem(index_, narrowed,
                      linked_group(known, files.given.front(), index_.items(narrowed)), false,
                      link.item);
  }
  // A link that was made for one file must not come to give the later parts of its film.
  const auto file = view.store().find(link.item);
  const bool is_one_file =
      file != no_slot && view.store().at(file).is_media() && !link.has_all_parts;
  view.set_knows_cards(!is_one_file);
  if (file == no_slot || !view.store().at(file).is_folder()) {
    view.set_approved(approval_of(link, index_.items(view)));
  }
  return LinkedItem(index_, view, link.item, link.has_all_parts);
}

Grant LibraryMachine::updated(const Grant& link, bool is_approved, Arrivals* arrivals) {
  const auto view = view_for_links();
  const auto items = index_.items(view);
  const LinkUpdates updates{items, personal_.known(), link_salt_};
  return with_due_proofs(is_approved ? updates.approved(link) : updates.followed(link, arrivals),
                         items);
}

Grant LibraryMachine::edited(const Grant& link, const std::vector<ItemId>& before) {
  const auto view = view_for_links();
  const auto items = index_.items(view);
  return with_due_proofs(LinkUpdates{items, personal_.known(), link_salt_}.edited(link, before),
                         items);
}

bool LibraryMachine::reaches_links(const PersonalChange& change, const std::vector<ItemId>& linked,
                                   const FamilyScopes& family) const {
  const auto* created = change.as<CreatePlaylist>();
  const auto* edited = change.as<EditPlaylist>();
  const auto& name = created != nullptr ? created->name : (edited != nullptr ? edited->name : "");
  const auto view = view_for_links(family);
  return feeds_links(index_.items(view), linked, change.target(), name);
}

std::vector<ItemId> LibraryMachine::entries_of(const ItemId& playlist) const {
  const auto view = view_for_links();
  const auto& all = view.personal().playlists();
  return all.contains(playlist) ? all.at(playlist).items : std::vector<ItemId>();
}

LinkDoubts LibraryMachine::doubts(const Grant& grant, const FamilyScopes& family) const {
  const auto view = view_for_links(family);
  return grant.kind == GrantKind::link ? doubts_about(grant, index_.items(view)) : LinkDoubts{};
}

std::vector<ItemId> LibraryMachine::lost_by(const Grant& grant) const {
  if (grant.kind == GrantKind::link) {
    const auto view = view_for_links();
    const auto items = index_.items(view);
    const bool is_lost = !items.find(grant.item) || files_of_link(grant, items).is_another_item;
    return is_lost ? std::vector{grant.item} : std::vector<ItemId>();
  }
  auto lost = grant.folders;
  std::erase_if(lost, [this](const ItemId& id) { return has_folder(folders_.id_of(id)); });
  return lost;
}

// ---- folders ----

/// A guest asks by id only, and learns no more of a path than browsing shows.
Result<FolderFound> LibraryMachine::find_folder(const FindFolder& query,
                                                const LibraryView& view) const {
  if (query.folder.is_zero()) {
    const auto found = view.scope().is_all()
                           ? walk(query.path)
                           : Error{ErrorCode::not_allowed, "a guest may not look up paths"};
    const auto entry = found ? view.look_up(found.value()) : found.error();
    return entry ? Result<FolderFound>(FolderFound{folders_.id_of(found.value()),
                                                   path_of(entry.value(), view), found.value()})
                 : entry.error();
  }
  const auto* place = folders_.find(query.folder);
  const auto entry = place == nullptr ? std::nullopt : view.find(*place);
  return !entry ? Error{ErrorCode::folder_unknown, "no such folder is there now"}
                : Result<FolderFound>(
                      FolderFound{query.folder, path_of(*entry, view), entry->item.id});
}

/// Nothing if `path` is in no media folder.
std::optional<Result<ItemId>> LibraryMachine::folder_on_disk(const std::string& path) const {
  const auto& store = catalogue_.store();
  for (const auto& folder : catalogue_.media_folders()) {
    const auto top = folder.ends_with('/') ? folder : folder + '/';
    if (path != folder && !path.starts_with(top)) {
      continue;
    }
    const auto slot = store.find(folder, path == folder ? "" : path.substr(top.size()));
    if (slot != no_slot && store.at(slot).is_folder()) {
      return Result<ItemId>(store.at(slot).id);
    }
    return Result<ItemId>(Error{ErrorCode::folder_unknown, "no folder with media has this path"});
  }
  return std::nullopt;
}

/// By its path on the home's disk, or else by titles, as people see them.
Result<ItemId> LibraryMachine::walk(std::string_view path) const {
  if (auto found = folder_on_disk(media_folder_named(std::string(path)))) {
    return std::move(*found);
  }
  ItemId at;
  while (!path.empty()) {
    const auto slash = path.find('/');
    const auto title = path.substr(0, slash);
    path.remove_prefix(slash == std::string_view::npos ? path.size() : slash + 1);
    if (title.empty()) {
      continue;
    }
    const auto& store = catalogue_.store();
    const auto named_in = [&](const ItemId& parent) {
      auto folders = store.children(parent);
      std::erase_if(folders, [&](Slot slot) { return !store.at(slot).is_folder(); });
      return match_by_name(folders, title, [&](Slot slot) { return store.at(slot).title(); });
    };
    auto named = named_in(store.parent_within(at));
    if (named.empty() && at.is_zero()) {
      named = named_in(lone_folder_parent);
    }
    if (named.size() > 1) {
      return Error{ErrorCode::value_invalid, "several folders have this path"};
    }
    if (named.empty()) {
      return Error{ErrorCode::folder_unknown, "no folder has this path"};
    }
    at = store.at(named.front()).id;
  }
  return at.is_zero() ? Error{ErrorCode::folder_unknown, "the path is empty"} : Result<ItemId>(at);
}

std::string LibraryMachine::path_of(const CatalogueEntry& entry, const LibraryView& view) {
  auto path = entry.item.title;
  for (auto above = view.find(entry.item.parent); above; above = view.find(above->item.parent)) {
    path = above->item.title + '/' + path;
  }
  return path.size() <= limits::path_bytes_max ? path : entry.item.title;
}

// ---- streams ----

FoundStream LibraryMachine::find(const StreamRequest& request, const LibraryScope& scope,
                                 bool knows_cards, const LinkApproval& approved) const {
  auto view = LibraryView(catalogue_, scope).within(request.within);
  view.set_approved(approved);
  view.set_knows_cards(knows_cards);
  const auto file = file_holding(view.store(), request.item);
  const auto looked_up = view.look_up(file);
  if (const auto picture =
          looked_up ? std::nullopt : find_kept_picture(view.store(), view.scope(), request.item)) {
    return found_kept(picture->path, picture->item, request);
  }
  if (!looked_up) {
    HEARTH_PROBE(!scope.is_all(), "home: a guest asks for what is not shared");
    return {refusal(looked_up.error().code), {}};
  }
  auto entry = looked_up.value();
  const auto item = file == request.item ? view.shown(entry) : motion_item(view.shown(entry));
  if (const auto cut = entry.cut; !cut.image.is_zero()) {
    entry = catalogue_.store().entry(catalogue_.store().find(cut.image));
    entry.cut = cut;
  }
  if (item.kind == ItemKind::container) {
    return {refusal(ErrorCode::item_unknown), {}};
  }
  if (item.context.is_unavailable) {
    return {refusal(ErrorCode::item_unavailable), file_source(entry, item)};
  }
  if (!request.version.is_zero() && request.version != item.version) {
    return {refusal(ErrorCode::item_changed), {}};
  }
  if (request.rendition.format != RenditionFormat::original) {
    auto found = find_rendition(entry, item, request);
    const auto role = item.details.film.role;
    if (found.header.error == 0 && request.rendition.format != RenditionFormat::jpeg &&
        (role == VideoRole::film || role == VideoRole::episode)) {
      add_film_sources(index_.items(view), view.store().find(item.id), request.rendition,
                       found.source);
    }
    return found;
  }
  if (request.part == StreamPart::art) {
    return find_art(entry, item, request);
  }
  if (request.offset > item.size || request.end > item.size ||
      (request.end != 0 && request.end < request.offset)) {
    return {refusal(ErrorCode::range_invalid), {}};
  }
  return {StreamHeader{0, item.version, item.size, request.offset, item.mime},
          file_source(entry, item)};
}

/// The size and type of a rendition are known only when it is made.
FoundStream LibraryMachine::find_rendition(const CatalogueEntry& entry, const Item& shown,
                                           const StreamRequest& request) {
  const auto format = request.rendition.format;
  FoundStream found{{0, shown.version, 0, request.offset, {}}, file_source(entry, shown)};
  if (format == RenditionFormat::jpeg && !shown.art_extension.empty()) {
    found = find_art(entry, shown, request);
  } else if (format == RenditionFormat::lyrics) {
    if (!shown.details.has_lyrics) {
      return {refusal(ErrorCode::not_convertible), {}};
    }
    if (entry.subtitle_paths.size() > shown.details.subtitles.size()) {
      found.source.path = entry.subtitle_paths.front();
      found.source.subtitle_file = true;
    }
  } else if (format == RenditionFormat::webvtt || format == RenditionFormat::srt) {
    const auto& tracks = shown.details.subtitles;
    if (request.rendition.subtitle >= tracks.size()) {
      return {refusal(ErrorCode::item_gone), {}};
    }
    const auto& paths = entry.subtitle_paths;
    if (const auto from_end = tracks.size() - request.rendition.subtitle;
        tracks[request.rendition.subtitle].is_external && from_end <= paths.size()) {
      found.source.path = paths[paths.size() - from_end];
      found.source.subtitle_file = true;
    }
  }
  return found;
}

FoundStream LibraryMachine::find_art(const CatalogueEntry& entry, const Item& shown,
                                     const StreamRequest& request) {
  if (shown.art_extension.empty()) {
    // Who asks for it was given it once: only such URLs are made.
    return {refusal(ErrorCode::item_gone), {}};
  }
  if (entry.item.art_extension.empty()) {
    return found_kept(entry.item.details.tag(kept_picture_tag(KeptPicture::cover)), shown, request);
  }
  // Size and type are read from the cover itself when it is opened.
  const StreamHeader header{0, shown.version, 0, request.offset, {}};
  auto source = file_source(entry, shown);
  source.embedded_art = entry.art_path.empty();
  source.art_file = !source.embedded_art;
  if (source.art_file) {
    source.path = entry.art_path;
  }
  return {header, source};
}

}  // namespace hearth::home
