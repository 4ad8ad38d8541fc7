#include "nodes/home/roles/index_port.hpp"

#include "messages/base/fixed_bytes.hpp"
#include "nodes/common/support/files/files.hpp"

#include <cstring>
#include <fstream>
#include <link.h>
#include <span>

namespace hearth::cli {
namespace {

/// The log needs the last of the disk more than the index does.
constexpr std::uintmax_t index_room_bytes = std::uintmax_t{1} << 30U;

/// The GNU build id among the notes of a segment, or nothing.
std::string build_id_in(BytesView notes) {
  const auto padded = [](std::size_t size) { return (size + 3) / 4 * 4; };
  for (ElfW(Nhdr) note{}; notes.size() >= sizeof note;) {
    std::memcpy(&note, notes.data(), sizeof note);
    const auto start = sizeof note + padded(note.n_namesz);
    if (start + padded(note.n_descsz) > notes.size()) {
      break;
    }
    if (note.n_type == NT_GNU_BUILD_ID) {
      return to_hex(notes.subspan(start, note.n_descsz));
    }
    notes = notes.subspan(start + padded(note.n_descsz));
  }
  return {};
}

struct LoadedCode {
  std::string build_ids;
  bool has_own_id = false;
};

int note_build_id(dl_phdr_info* object, std::size_t /*size*/, void* context) {
  const auto own_code = reinterpret_cast<std::uintptr_t>(&note_build_id);
  std::string id;
  bool is_own = false;
  for (const auto& segment : std::span(object->dlpi_phdr, object->dlpi_phnum)) {
    const auto start = object->dlpi_addr + segment.p_vaddr;
    is_own = is_own || (segment.p_type == PT_LOAD && own_code - start < segment.p_memsz);
    if (segment.p_type == PT_NOTE) {
      // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader gives addresses as numbers.
      id += build_id_in({reinterpret_cast<const std::uint8_t*>(start), segment.p_memsz});
    }
  }
  // Folding, collation and hashes come from these libraries.
  const std::string_view name = object->dlpi_name;
  const auto is_named = [name](const char* part) {
    return name.find(part) != std::string_view::npos;
  };
  auto& code = *static_cast<LoadedCode*>(context);
  if (is_own || is_named("libicu") || is_named("libutf8proc") || is_named("libstdc++")) {
    code.build_ids += id;
  }
  code.has_own_id = code.has_own_id || (is_own && !id.empty());
  return 0;
}

}  // namespace

home::IndexPort index_port(const std::filesystem::path& folder) {
  LoadedCode code;
  ::dl_iterate_phdr(&note_build_id, &code);
  const auto path = folder / "index";
  const auto read = [path]() -> std::unique_ptr<std::istream> {
    return is_there(path) ? std::make_unique<std::ifstream>(path, std::ios::binary) : nullptr;
  };
  const auto write = [folder, path]() -> std::unique_ptr<std::ostream> {
    std::error_code error;
    std::filesystem::remove(path, error);
    const bool has_room = make_folder(folder) &&
                          std::filesystem::space(folder, error).available >= index_room_bytes &&
                          write_file(path, std::string_view(), 0600);
    return has_room ? std::make_unique<std::ofstream>(path, std::ios::binary | std::ios::app)
                    : nullptr;
  };
  return {code.has_own_id ? code.build_ids : std::string(), read, write};
}

}  // namespace hearth::cli
