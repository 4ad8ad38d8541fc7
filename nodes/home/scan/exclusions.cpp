#include "nodes/home/scan/exclusions.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"
#include "messages/base/user_folders.hpp"

#include <algorithm>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth::home {

namespace {

/// "Google Photos" is translated too, as in "Google Fotos" and "Zdjęcia Google".
bool is_named_like_takeout(std::string_view path) {
  const auto [above, name] = split_path(path);
  return ascii_lower(name).find("google") != std::string::npos || name.starts_with("Takeout") ||
         split_path(above).second.starts_with("Takeout");
}

/// Whether `folder` is a user's home directory, or lies above ours. An `.ignore` there is meant for
/// tools such as ripgrep. The home may run as another user than the one who owns the media.
bool is_user_level(const std::string& folder) {
  if ((process_variable("HOME") + '/').starts_with(folder + '/')) {
    return true;
  }
  struct stat status {};
  passwd entry{};
  passwd* owner = nullptr;
  std::array<char, 4096> texts{};
  return ::stat(folder.c_str(), &status) == 0 &&
         ::getpwuid_r(status.st_uid, &entry, texts.data(), texts.size(), &owner) == 0 &&
         owner != nullptr && folder == owner->pw_dir;
}

}  // namespace

ExclusionText read_exclusion_file(const std::string& root, const std::string& path,
                                  bool is_linked) {
  constexpr std::size_t bytes_max = std::size_t{64} << 10U;
  const auto opened = open_media_file(root, path, is_linked);
  const auto* file = std::get_if<MediaFile>(&opened);
  if (file == nullptr) {
    return std::get<OpenFailure>(opened);
  }
  if (file->identity.size > bytes_max) {
    return OpenFailure::unreadable;
  }
  std::string content(file->identity.size, ' ');
  if (::read(file->fd.get(), content.data(), content.size()) != std::ssize(content)) {
    return OpenFailure::unreadable;
  }
  return content;
}

Exclusions Exclusions::above(const std::string& root) {
  Exclusions outer;
  outer.root_ = root;
  outer.is_takeout_ = is_named_like_takeout(root);
  const auto* jellyfin = exclusion_file_named(".ignore");
  for (std::string_view folder = root; folder.find('/') != std::string_view::npos;) {
    folder = split_path(folder).first;
    if (is_user_level(std::string(folder))) {
      break;
    }
    const auto text =
        read_exclusion_file(std::string(folder) + '/', std::string(jellyfin->name), false);
    if (const auto* content = std::get_if<std::string>(&text)) {
      const auto rules = std::make_shared<IgnoreRules>(*content, "", nullptr);
      rules->move_above(std::string_view(root).substr(folder.size()));
      outer.programs_.at(static_cast<std::size_t>(jellyfin - exclusion_files.data())).rules =
          rules->has_patterns() ? rules : nullptr;
      break;
    }
  }
  return outer;
}

std::optional<Exclusions> Exclusions::enter(const std::string& path, const FolderListing& listing,
                                            const Read& read) const {
  auto inner = *this;
  inner.folder_ = path;
  for (std::size_t program = 0; program < programs_.size() && !path.empty(); ++program) {
    // A folder that a pattern hides altogether is never entered.
    if (exclusion_files.at(program).hides != Hides::everything) {
      inner.programs_.at(program).covers_folder = matches(program, path, true);
    }
  }
  const auto has_folder = [&listing](std::string_view name) {
    return std::ranges::binary_search(listing.folders, name);
  };
  inner.is_on_phone_ = is_on_phone_ || split_path(path).second == "DCIM" ||
                       (has_folder("DCIM") && has_folder("Android"));
  // The owner has chosen the media folder, so it is no bin whatever its name.
  if (!path.empty()) {
    inner.apple_ =
        apple_.below(std::string_view(path).substr(folder_.size() + (folder_.empty() ? 0 : 1)));
    inner.is_in_takeout_bin_ =
        is_in_takeout_bin_ || is_takeout_bin(split_path(path).second, is_takeout_);
    inner.is_takeout_ = is_named_like_takeout(path);
  }
  inner.is_takeout_ =
      inner.is_takeout_ || std::ranges::any_of(listing.folders, [](const std::string& name) {
        return name.starts_with("Photos from ");
      });
  for (const auto* names : {&listing.files, &listing.folders}) {  // Symlinks are among the folders.
    for (const auto& name : *names) {
      const auto* file = exclusion_file_named(name);
      if (file != nullptr && !inner.add(*file, name, read)) {
        return std::nullopt;
      }
    }
  }
  return inner;
}

bool Exclusions::add(const ExclusionFile& file, const std::string& name, const Read& read) {
  auto& program = programs_.at(static_cast<std::size_t>(&file - exclusion_files.data()));
  if (name == ".ignore" && is_user_level(folder_.empty() ? root_ : join_path(root_, folder_))) {
    return true;
  }
  const bool is_own = file.reason == own_exclusion;
  // The owner has chosen the media folder, so no marker in it empties the library.
  const bool is_chosen = folder_.empty();
  const auto text =
      file.syntax == PatternSyntax::none ? ExclusionText() : read(join_path(folder_, name));
  if (const auto* failure = std::get_if<OpenFailure>(&text)) {
    if (!is_own && (is_chosen || *failure == OpenFailure::special)) {
      return true;
    }
    program.covers_folder = true;
    return file.hides != Hides::everything;
  }
  const auto rules = std::make_shared<IgnoreRules>(std::get<std::string>(text), folder_,
                                                   program.rules, file.syntax);
  if (is_chosen && !is_own) {
    rules->drop_catch_alls();
  }
  // Jellyfin used to look only for the file, so old ones may hold a comment.
  const bool is_marker =
      is_own ? rules->is_blank() : !rules->has_patterns() && file.syntax != PatternSyntax::plex;
  program.covers_folder = program.covers_folder || (is_marker && !is_chosen);
  if (rules->has_patterns()) {
    program.rules = rules;
  }
  return true;
}

bool Exclusions::matches(std::size_t program, const std::string& path, bool is_folder) const {
  const auto& [rules, covers_folder] = programs_.at(program);
  return covers_folder || (rules && rules->ignores(path, is_folder)) ||
         (is_on_phone_ && exclusion_files.at(program).reason == hidden_by_android &&
          split_path(path).second.starts_with('.'));
}

std::string_view Exclusions::reason_for_folder() const {
  for (std::size_t program = 0; program < programs_.size(); ++program) {
    if (const auto& file = exclusion_files.at(program);
        file.hides == Hides::everything && programs_.at(program).covers_folder) {
      return file.reason;
    }
  }
  return {};
}

std::string_view Exclusions::reason_for(const std::string& name, bool is_folder, Hides kind) const {
  for (std::size_t program = 0; program < programs_.size(); ++program) {
    const auto& [rules, covers_folder] = programs_.at(program);
    const bool may_match = rules || covers_folder || name.starts_with('.');
    if (const auto& file = exclusion_files.at(program);
        may_match && file.hides == kind && matches(program, join_path(folder_, name), is_folder)) {
      return file.reason;
    }
  }
  return kind == Hides::everything && apple_.hides(name, is_folder) ? hidden_by_apple
                                                                    : std::string_view();
}

}  // namespace hearth::home
