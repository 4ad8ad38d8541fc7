#include "nodes/home/scan/decode/pixels.hpp"

#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <cstdlib>
#include <dlfcn.h>
#include <filesystem>
#include <fmt/format.h>
#include <gmodule.h>
#include <memory>
#include <span>
#include <unistd.h>
#include <utility>
#include <vips/vips.h>

namespace hearth::home {

namespace {

struct UnrefObject {
  void operator()(void* object) const { g_object_unref(object); }
};
using ImagePtr = std::unique_ptr<VipsImage, UnrefObject>;
using SourcePtr = std::unique_ptr<VipsSource, UnrefObject>;

GModule* heif_module = nullptr;

bool start_vips() {
  // Keeps libvips from finding its modules. Those for ImageMagick, PDF and OpenSlide would triple
  // its start-up time, so only the one for HEIF is loaded, by name.
  ::setenv("VIPSHOME", "/nonexistent", 1);
  ::setenv("VIPS_DISC_THRESHOLD", "4g", 1);  // The sandbox allows no temporary file.
  ::setenv("VIPS_NOVECTOR", "1", 1);         // No code is generated at run time.
  ::setenv("VIPS_WARNING", "0", 1);
  if (VIPS_INIT("hearth-prober") != 0) {
    return false;
  }
  const auto libraries = vips_library_folder();
  if (const auto plugins = libraries + "/libheif/plugins"; ::access(plugins.c_str(), R_OK) == 0) {
    ::setenv("LIBHEIF_PLUGIN_PATH", plugins.c_str(), 1);
  }
  const auto heif = fmt::format("{}/vips-modules-{}.{}/vips-heif.so", libraries, vips_version(0),
                                vips_version(1));
  heif_module = g_module_open(heif.c_str(), G_MODULE_BIND_LAZY);
  vips_concurrency_set(1);
  vips_cache_set_max(0);
  vips_operation_block_set("VipsForeignLoad", TRUE);
  for (const std::string format : {"Jpeg", "Png", "Nsgif", "Webp", "Tiff", "Heif", "Rad"}) {
    vips_operation_block_set(("VipsForeignLoad" + format).c_str(), FALSE);
  }
  return true;
}

bool vips_is_ready() {
  static const bool started = start_vips();
  return started;
}

SourcePtr open_vips_source(const ByteSource& picture) {
  if (!vips_is_ready() || picture.size() == 0) {
    return nullptr;
  }
  if (picture.file() < 0) {
    return SourcePtr(vips_source_new_from_memory(picture.memory().data(), picture.size()));
  }
  ::lseek(picture.file(), 0, SEEK_SET);
  return SourcePtr(vips_source_new_from_descriptor(picture.file()));
}

bool has_heif_box(const ByteSource& picture) {
  return picture.read(4, 4) == "ftyp";
}

std::string metadata_block(VipsImage* image, const char* name) {
  const void* data = nullptr;
  std::size_t bytes = 0;
  if (vips_image_get_typeof(image, name) == 0 ||
      vips_image_get_blob(image, name, &data, &bytes) != 0) {
    return {};
  }
  return {static_cast<const char*>(data), bytes};
}

/// Decodes a name, a length and lines of hexadecimal digits.
std::string raw_profile_bytes(std::string_view profile) {
  profile = ascii_trim(profile);
  take_field(profile, "\n");
  take_field(profile, "\n");
  std::string bytes;
  for (; profile.size() >= 2; profile = ascii_trim(profile.substr(2))) {
    bytes +=
        static_cast<char>(g_ascii_xdigit_value(profile[0]) * 16 + g_ascii_xdigit_value(profile[1]));
  }
  return bytes;
}

/// In a PNG file, ImageMagick, GIMP and Exiv2 put EXIF into a text chunk.
std::string exif_block(VipsImage* image) {
  auto exif = metadata_block(image, VIPS_META_EXIF_NAME);
  if (!exif.empty()) {
    return exif;
  }
  const std::unique_ptr<char*, decltype(&g_strfreev)> names(vips_image_get_fields(image),
                                                            &g_strfreev);
  for (auto* const* name = names.get(); *name != nullptr; ++name) {
    const std::string_view field = *name;
    const char* profile = nullptr;
    if ((field.ends_with("Raw profile type exif") || field.ends_with("Raw profile type APP1")) &&
        vips_image_get_string(image, *name, &profile) == 0) {
      return raw_profile_bytes(profile);
    }
  }
  return {};
}

/// Replaces `image` by the result of `operation`, unless that fails.
template <class Operation, class... Arguments>
bool run_vips(ImagePtr& image, Operation operation, Arguments... arguments) {
  VipsImage* result = nullptr;
  if (operation(image.get(), &result, arguments..., nullptr) != 0) {
    return false;
  }
  image.reset(result);
  return true;
}

/// Whether nearly all that can be seen of an RGBA picture in memory would vanish on white.
bool is_white_shape(const VipsImage& image) {
  constexpr double light_min = 224;
  const std::span<const std::uint8_t> rgba(image.data, VIPS_IMAGE_SIZEOF_IMAGE(&image));
  double seen = 0;
  double light = 0;
  for (std::size_t at = 0; at + 4 <= rgba.size(); at += 4) {
    seen += rgba[at + 3];
    light += std::min({rgba[at], rgba[at + 1], rgba[at + 2]}) >= light_min ? rgba[at + 3] : 0;
  }
  return light > 0.9 * seen;
}

/// Leaves the picture in memory, because rotation needs random access. It is null after an error.
void convert_to_opaque_srgb(ImagePtr& image) {
  if (vips_image_get_typeof(image.get(), VIPS_META_ICC_NAME) != 0) {
    run_vips(image, vips_icc_transform, "srgb", "embedded", TRUE);  // A bad profile is ignored.
  }
  run_vips(image, vips_colourspace, VIPS_INTERPRETATION_sRGB);
  image.reset(vips_image_copy_memory(image.get()));
  if (image && vips_image_hasalpha(image.get()) != 0) {
    auto* ground = vips_array_double_newv(1, is_white_shape(*image) ? 64.0 : 255.0);
    run_vips(image, vips_flatten, "background", ground);
    vips_area_unref(reinterpret_cast<VipsArea*>(ground));
  }
}

template <class Thumbnail, class Input>
Bytes thumbnail_jpeg(Thumbnail thumbnail, Input* input, int orientation, PictureSize box) {
  constexpr int quality = 85;
  box = box.oriented(orientation);
  VipsImage* small = nullptr;
  if (input == nullptr ||
      thumbnail(input, &small, static_cast<int>(box.width), "height", static_cast<int>(box.height),
                "size", VIPS_SIZE_DOWN, "no_rotate", TRUE, nullptr) != 0) {
    return {};
  }
  ImagePtr image(small);
  convert_to_opaque_srgb(image);
  if (!image) {
    return {};
  }
  vips_image_set_int(image.get(), VIPS_META_ORIENTATION, orientation);
  void* data = nullptr;
  std::size_t bytes = 0;
  if (!run_vips(image, vips_autorot) ||
      vips_jpegsave_buffer(image.get(), &data, &bytes, "Q", quality, "strip", TRUE, nullptr) != 0) {
    return {};
  }
  Bytes jpeg(static_cast<std::uint8_t*>(data), static_cast<std::uint8_t*>(data) + bytes);
  g_free(data);
  return jpeg;
}

}  // namespace

void load_picture_modules() {
  // libheif loads the plugins for its codecs in `heif_init`. The prober is not linked with it.
  struct HeifError {
    int code;
    int subcode;
    const char* message;
  };
  void* init = nullptr;
  if (vips_is_ready() && heif_module != nullptr &&
      g_module_symbol(heif_module, "heif_init", &init) != 0) {
    reinterpret_cast<HeifError (*)(void*)>(init)(nullptr);
  }
}

std::string vips_library_folder() {
  Dl_info library{};
  return ::dladdr(vips_version_string(), &library) == 0
             ? std::string()
             : std::filesystem::path(library.dli_fname).parent_path().string();
}

std::optional<PictureHeader> read_picture_header(const ByteSource& picture) {
  const auto source = open_vips_source(picture);
  VipsImage* loaded = nullptr;
  if (source && picture.read(0, 2) == "\xFF\xD8") {
    vips_jpegload_source(source.get(), &loaded, nullptr);  // Saves asking every loader.
  } else if (source) {
    loaded = vips_image_new_from_source(source.get(), "", nullptr);
  }
  const ImagePtr image(loaded);
  if (!image) {
    return std::nullopt;
  }
  return PictureHeader{
      {static_cast<std::uint32_t>(image->Xsize), static_cast<std::uint32_t>(image->Ysize)},
      exif_block(image.get()),
      metadata_block(image.get(), VIPS_META_XMP_NAME),
      vips_image_get_orientation(image.get())};
}

Bytes shrink_to_jpeg(const ByteSource& picture, int orientation, PictureSize box) {
  const auto header = read_picture_header(picture);
  if (!header || std::cmp_greater(header->size.pixels(), decoded_pixels_max)) {
    return {};
  }
  const auto source = open_vips_source(picture);
  if (!has_heif_box(picture)) {
    return thumbnail_jpeg(vips_thumbnail_source, source.get(), orientation, box);
  }
  // Given the source, libvips would take the file's preview whenever that is larger than the box.
  const ImagePtr whole(
      vips_image_new_from_source(source.get(), "", "access", VIPS_ACCESS_SEQUENTIAL, nullptr));
  return thumbnail_jpeg(vips_thumbnail_image, whole.get(), orientation, box);
}

Bytes shrink_to_jpeg(const Pixels& pixels, int orientation, PictureSize box) {
  if (pixels.data.empty() || !vips_is_ready()) {
    return {};
  }
  const ImagePtr image(vips_image_new_from_memory(
      pixels.data.data(), pixels.data.size(), static_cast<int>(pixels.size.width),
      static_cast<int>(pixels.size.height), pixels.bands, VIPS_FORMAT_UCHAR));
  if (image) {
    image->Type = pixels.bands == 1 ? VIPS_INTERPRETATION_B_W : VIPS_INTERPRETATION_sRGB;
  }
  if (image && !pixels.profile.empty()) {
    vips_image_set_blob_copy(image.get(), VIPS_META_ICC_NAME, pixels.profile.data(),
                             pixels.profile.size());
  }
  return thumbnail_jpeg(vips_thumbnail_image, image.get(), orientation, box);
}

}  // namespace hearth::home
