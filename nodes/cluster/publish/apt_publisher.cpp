#include "nodes/cluster/publish/apt_publisher.hpp"

#include "nodes/cluster/publish/tool_folder.hpp"
#include "nodes/common/store/sha256.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fnmatch.h>
#include <map>
#include <set>
#include <sstream>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;
using Packages = std::vector<site::Package>;

const store::Call upload_call{Millis{600'000}};
/// This object remembers `versions_kept`.
constexpr const char* versions_kept_key = "retention/versions";
constexpr std::size_t versions_kept_default = 3;

std::string object_of(const std::string& path) {
  return std::string(site::apt_prefix) + path;
}

bool is_tarball(const fs::path& file) {
  return ::fnmatch("hearth-[0-9]*-linux-*.tar.gz", file.filename().c_str(), 0) == 0;
}

/// Two builds of a release have the same name, so the hash is part of the version.
std::string tarball_stanza(const site::IndexedFile& file) {
  const auto name = fs::path(file.path).stem().stem().string();
  const auto release = name.find('-') + 1;
  return fmt::format(
      "Package: {}\nVersion: {}+{}\nArchitecture: {}\nFilename: {}\nSize: {}\nSHA256: {}\n",
      site::tarball_package, name.substr(release, name.find('-', release) - release),
      file.sha256.substr(0, 8), name.substr(name.rfind('-') + 1), file.path, file.bytes,
      file.sha256);
}

Result<std::vector<fs::path>> package_files(const std::vector<std::string>& named) {
  std::vector<fs::path> files;
  for (const auto& name : named) {
    std::error_code error;
    if (!fs::is_directory(name, error)) {
      files.emplace_back(name);
      continue;
    }
    std::set<fs::path> found;
    for (fs::directory_iterator entry(name, error), end; !error && entry != end;
         entry.increment(error)) {
      if (entry->path().extension() == ".deb" || is_tarball(entry->path())) {
        found.insert(entry->path());
      }
    }
    if (found.empty()) {
      return Error{ErrorCode::not_found,
                   fmt::format("{} has no .deb file: `./dev package` builds them", name)};
    }
    files.insert(files.end(), found.begin(), found.end());
  }
  return files;
}

/// AptPublisher makes one new state of the repository.
class AptPublisher {
 public:
  AptPublisher(store::ObjectStore& store, const PublishOrder& order, TemporaryFolder folder)
      : store_(store), order_(order), tools_(std::move(folder)) {}

  Result<Published> publish() {
    HEARTH_TRY(choose_key());
    HEARTH_TRY(index_new_packages());
    HEARTH_TRY_VALUE(before, published_before());
    HEARTH_TRY_VALUE(limit, versions_to_keep(before));
    HEARTH_TRY_VALUE(all, merged_with(before, limit));
    if (order_.versions_kept != 0) {
      const auto text = std::to_string(limit);
      HEARTH_TRY(store_.put(versions_kept_key, Bytes(text.begin(), text.end()), {}));
    }
    HEARTH_TRY(upload(all));
    remove_unlisted(all, before);
    result_.packages = all.size();
    return result_;
  }

 private:
  Result<void> choose_key() {
    std::vector<std::string> command{"gpg", "--batch", "--with-colons", "--list-secret-keys", "--"};
    if (!order_.key.empty()) {
      command.push_back(order_.key);
    }
    const auto listed = tools_.run(command, "gpg gpg-agent");
    if (!listed && listed.error().code == ErrorCode::not_found) {
      return listed.error();
    }
    std::vector<std::string> keys;
    std::istringstream lines(listed ? listed.value() : "");
    for (std::string line, before; std::getline(lines, line); before = line) {
      if (before.starts_with("sec:") && line.starts_with("fpr:")) {
        const auto begin = std::min(line.find_first_not_of(':', 3), line.size());
        keys.push_back(line.substr(begin, line.find(':', begin) - begin));
      }
    }
    if (keys.size() != 1) {
      return Error{ErrorCode::value_invalid,
                   keys.empty() ? "gpg has no such secret key: name one with --key, or make one "
                                  "with `gpg --quick-generate-key NAME ed25519 sign never`"
                                : "gpg has several such secret keys: give --key a fingerprint"};
    }
    result_.fingerprint = keys.front();
    HEARTH_TRY(tools_.run(
        {"gpg", "--batch", "--output", "signer.gpg", "--export", result_.fingerprint}, "gpg"));
    return {};
  }

  /// Each package lies in the pool under its hash, so an object never changes.
  Result<site::Package> index_package(const fs::path& file) const {
    HEARTH_TRY_VALUE(bytes, read_file(file, site::package_bytes_max));
    const auto hash = store::sha256_hex(bytes);
    const auto folder = "pool/" + hash.substr(0, 16);
    auto name = file.filename().replace_extension(is_tarball(file) ? ".gz" : ".deb").string();
    const auto is_odd = [](unsigned char c) {
      return std::isalnum(c) == 0 && std::string_view("+-.~").find(char(c)) == std::string::npos;
    };
    std::replace_if(name.begin(), name.end(), is_odd, '_');
    const auto path = folder + "/" + name;
    const auto incomplete = [&file](std::string_view kind) {
      return Error{
          ErrorCode::value_invalid,
          fmt::format("{} is not a complete {}: build or copy it again", file.string(), kind)};
    };
    auto copied = make_folder(tools_.path(folder));
    if (copied) {
      copied = write_file(tools_.path(path), bytes, 0644);
    }
    if (copied && is_tarball(file)) {
      if (!tools_.run({"gzip", "--test", path}, "gzip")) {
        return incomplete("tarball");
      }
      const auto listed = site::parse_packages(tarball_stanza({path, bytes.size(), hash}));
      return listed ? Result(listed.value().front()) : incomplete("tarball");
    }
    const auto stanza =
        copied ? tools_.run({"apt-ftparchive", "packages", path}, "apt-utils") : copied.error();
    if (!stanza) {
      return stanza.error().code == ErrorCode::value_invalid ? incomplete("Debian package")
                                                             : stanza.error();
    }
    const auto parsed = site::parse_packages(stanza.value());
    if (!parsed || !tools_.run({"dpkg-deb", "--contents", path}, "dpkg") ||
        parsed.value().size() != 1) {
      return incomplete("Debian package");
    }
    return parsed.value().front();
  }

  Result<void> index_new_packages() {
    HEARTH_TRY_VALUE(files, package_files(order_.packages));
    for (const auto& file : files) {
      HEARTH_TRY_VALUE(package, index_package(file));
      result_.added.insert(result_.added.begin(), package);
    }
    return {};
  }

  /// Whoever can write to the store must not get a package signed, so the old index counts only
  /// with our own signature.
  Result<Packages> published_before() const {
    const auto signed_text = tools_.path("InRelease.before");
    const auto fetched =
        order_.replaces_repository
            ? Error{ErrorCode::not_found, {}}
            : store_.get_file(object_of(site::signed_release_file), signed_text, {});
    if (!fetched && fetched.error().code != ErrorCode::object_damaged) {
      return fetched.error().code == ErrorCode::not_found ? Result(Packages()) : fetched.error();
    }
    auto packages = fetched ? listed_packages(signed_text) : fetched.error();
    const auto code = packages ? ErrorCode::none : packages.error().code;
    if (code == ErrorCode::value_invalid || code == ErrorCode::object_damaged) {
      return Error{ErrorCode::already_exists,
                   fmt::format("the repository in {} is damaged or signed by another key: use that "
                               "key, or start anew with --replace",
                               store_.location())};
    }
    return packages;
  }

  Result<Packages> listed_packages(const std::string& signed_text) const {
    HEARTH_TRY_VALUE(release, tools_.run({"gpgv", "--keyring", tools_.path("signer.gpg"),
                                          "--output", "-", signed_text},
                                         "gpgv"));
    HEARTH_TRY_VALUE(indexes, site::parse_release(release));
    std::string text;
    for (const auto& index : indexes) {
      if (!index.lists_packages()) {
        continue;
      }
      const auto bytes = store_.get(object_of(index.by_hash()), site::index_bytes_max, {});
      if (!bytes && bytes.error().code != ErrorCode::not_found) {
        return bytes.error();
      }
      if (!bytes || store::sha256_hex(bytes.value()) != index.sha256) {
        return Error{ErrorCode::object_damaged, {}};
      }
      text.append(bytes.value().begin(), bytes.value().end());
    }
    return text.empty() ? Error{ErrorCode::object_damaged, {}} : site::parse_packages(text);
  }

  /// Only the operator lowers the number: neither what was chosen nor what is there shrinks by
  /// itself.
  Result<std::size_t> versions_to_keep(const Packages& before) const {
    if (order_.versions_kept != 0) {
      return order_.versions_kept;
    }
    std::size_t limit = 0;
    if (const auto noted = store_.get(versions_kept_key, 16, {})) {
      const std::string text(noted.value().begin(), noted.value().end());
      std::from_chars(text.data(), text.data() + text.size(), limit);
    } else if (noted.error().code != ErrorCode::not_found) {
      return noted.error();
    }
    std::map<std::string, std::size_t> versions;
    for (const auto& package : before) {
      limit = std::max(limit, ++versions[package.name + ":" + package.architecture]);
    }
    return std::max(limit, versions_kept_default);
  }

  Result<Packages> merged_with(const Packages& before, std::size_t versions_kept) const {
    auto candidates = result_.added;
    candidates.insert(candidates.end(), before.begin(), before.end());
    Packages kept;
    std::map<std::string, std::map<std::string, std::string>> hashes;  // By package and version.
    for (const auto& package : candidates) {
      auto& versions = hashes[package.name + ":" + package.architecture];
      const auto [known, is_new] = versions.emplace(package.version, package.file.sha256);
      if (known->second != package.file.sha256) {
        return Error{ErrorCode::already_exists,
                     fmt::format("{} {} exists with other contents: give it a higher version",
                                 package.name, package.version)};
      }
      if (is_new && versions.size() <= versions_kept) {
        kept.push_back(package);
      }
    }
    return kept;
  }

  /// Writes Packages, Release, InRelease and the public key into the folder.
  Result<void> write_indexes(const Packages& packages) const {
    std::string listing;
    std::string tarballs;
    for (const auto& package : packages) {
      (package.name == site::tarball_package ? tarballs : listing) += package.stanza + "\n\n";
    }
    HEARTH_TRY(write_file(tools_.path("Packages"), listing, 0644));
    if (!tarballs.empty()) {
      HEARTH_TRY(write_file(tools_.path(site::tarball_index), tarballs, 0644));
    }
    std::vector<std::string> command{"apt-ftparchive", "release", "."};
    for (const auto* field : {"Origin=Hearth", "Label=Hearth", "Acquire-By-Hash=yes", "MD5=false",
                              "SHA1=false", "SHA512=false", "Patterns::=Tarballs"}) {
      command.push_back(std::string("-oAPT::FTPArchive::Release::") + field);
    }
    HEARTH_TRY_VALUE(release, tools_.run(command, "apt-utils"));
    HEARTH_TRY(write_file(tools_.path("Release"), release, 0644));
    HEARTH_TRY(
        tools_.run({"gpg", "--batch", "--local-user", result_.fingerprint, "--digest-algo",
                    "SHA512", "--output", site::signed_release_file, "--clearsign", "Release"},
                   "gpg"));
    HEARTH_TRY(tools_.run({"gpg", "--batch", "--armor", "--output", site::public_key_file,
                           "--export", result_.fingerprint},
                          "gpg"));
    return {};
  }

  Result<void> upload(const Packages& packages) const {
    HEARTH_TRY(write_indexes(packages));
    HEARTH_TRY_VALUE(listing, read_file(tools_.path("Packages"), site::index_bytes_max));
    const auto put = [this](const std::string& path, const std::string& file) {
      return store_.put_file(object_of(path), tools_.path(file), upload_call);
    };
    for (const auto& package : result_.added) {
      HEARTH_TRY(put(package.file.path, package.file.path));
    }
    HEARTH_TRY(put(site::IndexedFile{{}, 0, store::sha256_hex(listing)}.by_hash(), "Packages"));
    if (const auto tarballs = read_file(tools_.path(site::tarball_index), site::index_bytes_max)) {
      HEARTH_TRY(put(site::IndexedFile{{}, 0, store::sha256_hex(tarballs.value())}.by_hash(),
                     site::tarball_index));
    }
    for (const auto* file : {"Packages", site::public_key_file, site::signed_release_file}) {
      HEARTH_TRY(put(file, file));
    }
    return {};
  }

  /// What the previous index names stays until the next time, for edges that are copying it. A
  /// failure leaves only garbage, which the next run removes.
  void remove_unlisted(const Packages& now, const Packages& before) const {
    std::set<std::string> listed;
    for (const auto* packages : {&now, &before}) {
      for (const auto& package : *packages) {
        listed.insert(object_of(package.file.path));
      }
    }
    const auto pool = store::list_all(store_, object_of("pool/"), {});
    for (const auto& object : pool ? pool.value() : std::vector<store::ObjectInfo>()) {
      if (!listed.contains(object.key)) {
        static_cast<void>(store_.remove(object.key, {}));
      }
    }
  }

  store::ObjectStore& store_;
  const PublishOrder& order_;
  ToolFolder tools_;
  Published result_;
};

}  // namespace

Result<Published> publish_packages(store::ObjectStore& store, const PublishOrder& order) {
  HEARTH_TRY_VALUE(folder, TemporaryFolder::create());
  return AptPublisher(store, order, std::move(folder)).publish();
}

}  // namespace hearth::cli
