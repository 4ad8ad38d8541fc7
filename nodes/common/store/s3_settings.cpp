#include "nodes/common/store/s3_settings.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/store/object_store.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cctype>
#include <fmt/format.h>
#include <initializer_list>
#include <sstream>

namespace hearth::store {
namespace {

using Section = std::map<std::string, std::string>;

constexpr std::size_t aws_file_bytes_max = 1U << 20U;

Error bad_setting(std::string detail) {
  return {ErrorCode::value_invalid, std::move(detail)};
}

std::string stripped(std::string_view text) {
  return std::string(trim(text));
}

bool consists_of(std::string_view text, std::string_view beside_alphanumerics) {
  return std::all_of(text.begin(), text.end(), [beside_alphanumerics](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           beside_alphanumerics.find(c) != std::string_view::npos;
  });
}

std::string first_set(std::initializer_list<std::string> values) {
  for (const auto& value : values) {
    if (auto text = stripped(value); !text.empty()) {
      return text;
    }
  }
  return {};
}

std::string profile_name(const VariableLookup& variables) {
  return first_set({variables("AWS_PROFILE"), variables("AWS_DEFAULT_PROFILE"), "default"});
}

Result<Section> load_section(const VariableLookup& variables, const char* variable,
                             const char* usual, const std::string& section) {
  const auto named = stripped(variables(variable));
  const auto bytes =
      read_file(expand_home(named.empty() ? usual : named, variables), aws_file_bytes_max);
  if (!bytes) {  // A service's home folder is often closed to it.
    const bool is_absent = named.empty() || bytes.error().code == ErrorCode::not_found;
    return is_absent ? Result<Section>(Section{}) : bad_setting(bytes.error().detail);
  }
  return read_aws_section(decode_text(std::string(bytes.value().begin(), bytes.value().end())),
                          section);
}

Result<Section> load_config(const VariableLookup& variables, const std::string& section) {
  return load_section(variables, "AWS_CONFIG_FILE", "~/.aws/config", section);
}

Result<Section> load_profile(const VariableLookup& variables) {
  const auto name = profile_name(variables);
  auto profile = load_config(variables, "profile " + name);
  return profile && profile.value().empty() && name == "default" ? load_config(variables, name)
                                                                 : std::move(profile);
}

Result<S3Place> parse_s3_location(std::string_view location) {
  const auto rest = location.substr(std::string_view("s3://").size());
  const auto slash = std::min(rest.find('/'), rest.size());
  S3Place place;
  place.bucket = rest.substr(0, slash);
  if (place.bucket.empty() || place.bucket.size() > 255 || place.bucket.front() == '.' ||
      !consists_of(place.bucket, ".-_")) {
    return bad_setting(
        "write an S3 location as s3://BUCKET or s3://BUCKET/PREFIX; the endpoint comes from "
        "AWS_ENDPOINT_URL, and the credentials from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  }
  for (const auto& segment : split_at_any(rest.substr(slash), "/")) {
    place.prefix += segment + "/";
  }
  // With the longest key this stays within the 1,024 bytes that S3 allows.
  if (!check_key(place.prefix + "x")) {
    return bad_setting(
        "the prefix of an S3 location has at most 500 printable ASCII characters, and no part of "
        "it begins with a dot");
  }
  return place;
}

/// `url` is in lower case and has no scheme.
bool names_loopback(const std::string& url) {
  const auto host = url.substr(0, url.find_first_of(":/", url.starts_with("[::1]") ? 5 : 0));
  in_addr address{};
  return host == "localhost" || host == "[::1]" ||
         (host.starts_with("127.") && ::inet_pton(AF_INET, host.c_str(), &address) == 1);
}

/// Other services than AWS seldom have a DNS name for each bucket, so it goes into the path.
Result<void> use_endpoint(std::string endpoint, S3Place& place) {
  endpoint.erase(endpoint.find_last_not_of('/') + 1);
  const auto lower = ascii_lower(endpoint);
  const bool has_scheme = lower.starts_with("http://") || lower.starts_with("https://");
  const auto rest = has_scheme ? lower.substr(lower.find("//") + 2) : std::string();
  if (rest.empty() || rest.front() == '/' || !consists_of(rest, ".-_:/[]")) {
    return bad_setting(
        "the S3 endpoint must look like https://HOST or http://HOST:PORT, without a user name: "
        "check AWS_ENDPOINT_URL_S3 and AWS_ENDPOINT_URL");
  }
  place.url = endpoint + "/" + place.bucket;
  place.is_loopback = names_loopback(rest);
  return {};
}

/// The wildcard certificate of AWS does not cover a bucket name with dots.
std::string aws_url(const S3Place& place) {
  const auto host =
      "s3." + place.region + ".amazonaws.com" + (place.region.starts_with("cn-") ? ".cn" : "");
  const bool is_label = consists_of(place.bucket, "-") && ascii_lower(place.bucket) == place.bucket;
  return is_label ? "https://" + place.bucket + "." + host : "https://" + host + "/" + place.bucket;
}

Result<S3CredentialSource> checked_keys(S3Credentials keys) {
  if (keys.access_key.empty() || keys.secret_key.empty()) {
    return bad_setting(
        "S3 needs credentials: set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or put them "
        "into the shared credentials file (AWS_SHARED_CREDENTIALS_FILE, AWS_PROFILE)");
  }
  const auto all = keys.access_key + keys.secret_key + keys.session_token;
  if (mask_controls(all) != all) {
    return bad_setting("the S3 credentials contain a line break or another control character");
  }
  return S3CredentialSource{std::move(keys), ""};
}

Result<S3CredentialSource> keys_in(Section& section) {
  return checked_keys({section["aws_access_key_id"], section["aws_secret_access_key"],
                       section["aws_session_token"]});
}

Error unsupported_source(std::string_view setting) {
  return bad_setting(fmt::format(
      "{} is set, which Hearth does not support: remove it, or set AWS_ACCESS_KEY_ID and "
      "AWS_SECRET_ACCESS_KEY. For a role, use EKS Pod Identity or an ECS task role",
      setting));
}

/// Plain HTTP is for this machine, and for the fixed addresses of the agents of ECS and EKS.
bool is_safe_agent(const std::string& url) {
  constexpr std::string_view plain = "http://";
  constexpr std::array agents{"169.254.170.2", "169.254.170.23", "[fd00:ec2::23]"};
  if (url.find('@') != std::string::npos) {
    return false;
  }
  if (!url.starts_with(plain)) {
    return url.starts_with("https://");
  }
  const auto rest = url.substr(plain.size()) + "/";
  return names_loopback(rest) || std::ranges::any_of(agents, [&rest](const std::string& host) {
           return rest.starts_with(host + ":") || rest.starts_with(host + "/");
         });
}

Result<S3CredentialSource> find_agent(const VariableLookup& variables) {
  if (const auto path = stripped(variables("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"));
      !path.empty()) {
    // Without the slash, the path would continue the host's name.
    if (!path.starts_with('/')) {
      return bad_setting("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI must begin with a slash");
    }
    return S3CredentialSource{{}, "http://169.254.170.2" + path};
  }
  auto url = stripped(variables("AWS_CONTAINER_CREDENTIALS_FULL_URI"));
  if (url.empty()) {
    return checked_keys({});
  }
  if (!is_safe_agent(url)) {
    return bad_setting(
        "AWS_CONTAINER_CREDENTIALS_FULL_URI must use https, or name this machine or the agent of "
        "ECS or EKS");
  }
  return S3CredentialSource{{}, std::move(url)};
}

}  // namespace

std::string S3Place::location() const {
  auto text = "s3://" + bucket + "/" + prefix;
  text.pop_back();
  return text;
}

Section read_aws_section(std::string_view text, std::string_view section) {
  Section values;
  bool is_inside = false;
  std::string parent;
  std::istringstream lines{std::string(text)};
  for (std::string raw; std::getline(lines, raw);) {
    for (const auto* comment : {" #", " ;", "\t#", "\t;"}) {
      raw.erase(std::min(raw.find(comment), raw.size()));
    }
    const auto line = stripped(raw);
    const auto equals = line.find('=');
    if (line.starts_with('[')) {
      is_inside = stripped(line.substr(1, line.find(']') - 1)) == section;
      parent.clear();
    } else if (is_inside && equals != std::string::npos && line[0] != '#' && line[0] != ';') {
      const auto name = ascii_lower(stripped(line.substr(0, equals)));
      const auto value = stripped(line.substr(equals + 1));
      if (raw[0] != ' ' && raw[0] != '\t') {
        parent.clear();
      }
      values[parent + name] = value;
      if (parent.empty() && value.empty()) {
        parent = name + ".";
      }
    }
  }
  return values;
}

Result<S3Place> find_s3_place(std::string_view location, const VariableLookup& variables) {
  HEARTH_TRY_VALUE(place, parse_s3_location(location));
  HEARTH_TRY_VALUE(config, load_profile(variables));
  HEARTH_TRY_VALUE(services, load_config(variables, "services " + config["services"]));
  place.region = first_set(
      {variables("AWS_REGION"), variables("AWS_DEFAULT_REGION"), config["region"], "us-east-1"});
  if (place.region.size() > 63 || !consists_of(place.region, "-_")) {
    return bad_setting("AWS_REGION must be the name of a region, such as eu-central-1");
  }
  place.ca_bundle = first_set({variables("AWS_CA_BUNDLE"), config["ca_bundle"]});
  const auto endpoint = first_set({variables("AWS_ENDPOINT_URL_S3"), variables("AWS_ENDPOINT_URL"),
                                   services["s3.endpoint_url"], config["endpoint_url"]});
  place.url = aws_url(place);
  if (!endpoint.empty()) {
    HEARTH_TRY(use_endpoint(endpoint, place));
  }
  return std::move(place);
}

/// In the order of botocore's `create_credential_resolver`. To skip a source would mean to act
/// under another identity than the operator's other tools do.
Result<S3CredentialSource> find_s3_credentials(const VariableLookup& variables) {
  S3Credentials keys{stripped(variables("AWS_ACCESS_KEY_ID")),
                     stripped(variables("AWS_SECRET_ACCESS_KEY")),
                     stripped(variables("AWS_SESSION_TOKEN"))};
  if (!keys.access_key.empty() || !keys.secret_key.empty()) {
    return checked_keys(std::move(keys));
  }
  if (!stripped(variables("AWS_WEB_IDENTITY_TOKEN_FILE")).empty()) {
    return unsupported_source("AWS_WEB_IDENTITY_TOKEN_FILE");
  }
  const auto name = profile_name(variables);
  HEARTH_TRY_VALUE(
      file, load_section(variables, "AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials", name));
  HEARTH_TRY_VALUE(config, load_profile(variables));
  auto profile = file;
  profile.insert(config.begin(), config.end());
  if (profile.empty() && name != "default") {
    return bad_setting("neither of the shared AWS files has the profile that AWS_PROFILE names");
  }
  for (const auto* setting :
       {"web_identity_token_file", "role_arn", "sso_account_id", "sso_role_name"}) {
    if (!profile[setting].empty()) {
      return unsupported_source(fmt::format("{} of the AWS profile", setting));
    }
  }
  if (file.contains("aws_access_key_id")) {
    return keys_in(file);
  }
  for (const auto* setting : {"login_session", "credential_process"}) {
    if (!profile[setting].empty()) {
      return unsupported_source(fmt::format("{} of the AWS profile", setting));
    }
  }
  return config.contains("aws_access_key_id") ? keys_in(config) : find_agent(variables);
}

}  // namespace hearth::store
