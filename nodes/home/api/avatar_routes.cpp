// /api/v1/account/avatar and /api/v1/avatars/{account}: the pictures of accounts.

#include "messages/base/result.hpp"
#include "messages/directory/avatar_image.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/api/account_call.hpp"
#include "nodes/home/scan/probe_worker.hpp"

#include <array>
#include <sys/mman.h>

namespace hearth::gateway {
namespace {

constexpr Millis avatar_decode_timeout{5'000};

/// Decodes the upload in the sandbox and encodes its pixels anew, so that nothing else survives.
Result<Bytes> reencode_avatar(const std::string& upload) {
  const Error no_picture{ErrorCode::value_invalid,
                         "this is not a picture that can be read: send a JPEG, PNG, WebP or GIF"};
  const auto extension =
      home::picture_type_of({reinterpret_cast<const std::uint8_t*>(upload.data()), upload.size()})
          .extension;
  if (extension == "bin") {
    return no_picture;
  }
  const UniqueFd file(::memfd_create("avatar", MFD_CLOEXEC));
  if (!file ||
      ::write(file.get(), upload.data(), upload.size()) != static_cast<ssize_t>(upload.size())) {
    return Error{ErrorCode::overloaded, "there is no memory for the picture: try again"};
  }
  home::ProbeWorker worker({.timeout = avatar_decode_timeout});
  // Only noise is too large at the full size.
  for (const auto side : {directory::avatar_pixels_max, directory::avatar_pixels_max / 2}) {
    auto jpeg = worker.ask(home::ProbeTask::jpeg, file.get(), extension, {side, side});
    if (!jpeg || jpeg.value().empty()) {
      return !jpeg && jpeg.error().code == ErrorCode::overloaded ? jpeg.error() : no_picture;
    }
    if (directory::check_avatar(jpeg.value())) {
      return jpeg;
    }
  }
  return no_picture;
}

http::Response avatar_problem(const Error& error) {
  return http::problem_of(
      error.code == ErrorCode::not_found ? Error{error.code, "the account has no avatar"} : error);
}

http::Response avatar_response(const AccountCall& call, const directory::FetchAvatar& wanted) {
  const auto fetched = look<directory::AvatarFetched>(call, wanted);
  if (!fetched) {
    return avatar_problem(fetched.error());
  }
  const auto& [id, image] = fetched.value();
  if (!directory::is_avatar_with_id(image, wanted.id.is_zero() ? id : wanted.id)) {
    return avatar_problem({ErrorCode::object_damaged, {}});
  }
  http::Response response;
  response.fields.add("content-type", "image/jpeg");
  response.fields.add("content-security-policy", "default-src 'none'; sandbox");
  response.fields.add("cache-control", "no-store");
  response.body.assign(image.begin(), image.end());
  return response;
}

http::Response show_own_avatar(const AccountCall& call) {
  const auto shown = look<directory::AccountShown>(call, directory::ShowAccount{});
  if (!shown || shown.value().profile.avatar.is_zero()) {
    return avatar_problem(shown ? Error{ErrorCode::not_found, {}} : shown.error());
  }
  return avatar_response(call, {{}, shown.value().profile.avatar});
}

http::Response show_other_avatar(const AccountCall& call) {
  const auto account = AccountId::parse(call.values.at("account"));
  return account && !account->is_zero() ? avatar_response(call, {*account, {}})
                                        : avatar_problem({ErrorCode::not_found, {}});
}

Result<directory::AvatarStored> store_avatar(const AccountCall& call) {
  HEARTH_TRY(require_manager(call));
  HEARTH_TRY_VALUE(image, reencode_avatar(call.request.body));
  return client::answer_in<directory::AvatarStored>(
      call.port.sign(directory::PutAvatar{std::move(image)}));
}

/// The picture is in the store before the profile names it.
http::Response put_avatar(const AccountCall& call) {
  const auto stored = store_avatar(call);
  if (!stored) {
    return avatar_problem(stored.error());
  }
  const auto& id = stored.value().id;
  const auto named =
      client::answer_in<Accepted>(call.port.sign(directory::ChangeAccount{{}, id, {}}));
  return named ? ok({{"avatar", to_text(id)}}) : http::problem_of(named.error());
}

/// It needs no store: the directories erase the picture later.
http::Response remove_avatar(const AccountCall& call) {
  const auto allowed = require_manager(call);
  return allowed ? accepted(call.port.sign(directory::ChangeAccount{{}, BlobId{}, {}}))
                 : http::problem_of(allowed.error());
}

constexpr std::array all_about_avatars{
    AccountRoute{"GET", "/api/v1/account/avatar", show_own_avatar},
    AccountRoute{"PUT", "/api/v1/account/avatar", put_avatar},
    AccountRoute{"DELETE", "/api/v1/account/avatar", remove_avatar},
    AccountRoute{"GET", "/api/v1/avatars/{account}", show_other_avatar},
};

}  // namespace

std::span<const AccountRoute> avatar_routes() {
  return all_about_avatars;
}

}  // namespace hearth::gateway
