#include "nodes/cluster/site/site_page.hpp"

#include "nodes/common/support/text/json_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::site {
namespace {

constexpr std::string_view site_style = R"(
:root { color-scheme: light dark; --page: #faf8f5; --sunken: #efeae4; --text: #211c18;
  --accent: #ad3d08; --good: #1a6b34; --bad: #9f1d1d }
@media (prefers-color-scheme: dark) {
  :root { --page: #151210; --sunken: #2e2925; --text: #f3eee9; --accent: #fb9a54;
    --good: #7fd99a; --bad: #ffb4ab }
}
body { max-width: 44rem; margin: 0 auto; padding: 1rem; background: var(--page);
  color: var(--text); font: 1.05rem/1.55 system-ui, sans-serif; overflow-wrap: anywhere }
h1 { margin: 1.5rem 0 0; font-size: 2.6rem; color: var(--accent) }
h2 { margin-top: 2.5rem }
a { color: var(--accent) }
nav a, td a { display: inline-block; padding: .6rem 1.2rem .6rem 0 }
pre { padding: .8rem; border-radius: .5rem; background: var(--sunken); font-size: .85rem;
  white-space: pre-wrap }
table { width: 100%; border-collapse: collapse; font-size: .9rem }
th, td { padding: .3rem .5rem .3rem 0; border-bottom: 1px solid var(--sunken); text-align: left }
th, td:first-child, td:last-child { white-space: nowrap }
.button, button { display: inline-block; padding: .7rem 1.2rem; border: 0; border-radius: .5rem;
  background: var(--accent); color: var(--page); font: inherit; text-decoration: none }
input { box-sizing: border-box; width: 100%; padding: .6rem; font: inherit }
summary { padding: .6rem 0; cursor: pointer }
.up { color: var(--good) }
.down { color: var(--bad); font-weight: bold }
)";

constexpr std::string_view site_frame = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>Hearth</title>
<style>{style}</style>
<header>
<h1>Hearth</h1>
<p>Keep your music, films and photos on your PC at home, and play them anywhere: on your phone,
or on the TV, console or radio of the place you are in. Your files stay at home. The servers of
this service only pass encrypted data on.</p>
<nav><a href="#download">Download</a><a href="#join">Join</a><a href="#status">Status</a></nav>
</header>
<main>
<h2 id="download">Download</h2>
<p>Install Hearth on the PC that has your media. A phone needs only its browser.</p>
{downloads}
<h2 id="join">Join</h2>
<p>You need an invitation from the operator of this service. It begins with
<code>hearth://</code>.</p>
<form hidden>
<p><label>Invitation <input required pattern=".*[Hh]earth://.+" autocomplete="off"></label></p>
<p><button>Open Hearth with this invitation</button></p>
</form>
<p>Hearth opens in your browser. It asks for your folders, lets you confirm the service, and shows a
QR code for your phone. You can also choose Hearth in your PC's menu, and paste the invitation
there.</p>
<details><summary>On a computer without a screen</summary>
<pre>hearth home --join INVITATION --account NAME --media ~/Music
hearth https on
hearth login invite</pre>
</details>
<h2 id="status">Status</h2>
<table>
<tr><th>Region</th><th>State</th><th>Servers running</th></tr>
{regions}</table>
<p>If a region is down or in maintenance, the others take over its work.</p>
</main>
<script src="/site/join.js"></script>
</html>
)";

constexpr std::string_view apt_steps = R"(<details>
<summary>Optional: upgrade with your system's updates</summary>
<p>The download adds no package source, so you install each release yourself. These commands add
this service as a source. <strong>That lets whoever has its signing key run any program as root on
your computer at every system update,</strong> and so read your media too.</p>
<pre>sudo mkdir -p /etc/apt/keyrings
sudo curl -fsSo /etc/apt/keyrings/hearth.asc {0}/apt/hearth.asc
echo 'deb [signed-by=/etc/apt/keyrings/hearth.asc] {0}/apt ./' \
  | sudo tee /etc/apt/sources.list.d/hearth.list
sudo apt update &amp;&amp; sudo apt install hearth</pre>
<p>To take that back, delete <code>/etc/apt/sources.list.d/hearth.list</code>.{1}</p>
</details>
<details><summary>Other packages</summary>
<table>
<tr><th>Package</th><th>Version</th><th>For</th></tr>
{2}</table>
</details>
)";

std::string download_for(std::string_view browser, const std::vector<Package>& packages) {
  const auto says = [browser](const char* word) { return browser.find(word) != std::string::npos; };
  const bool is_linux_pc = says("linux") && !says("android");
  const bool is_arm = is_linux_pc && (says("aarch64") || says("\"arm\""));
  const auto link = [&packages](bool for_arm, const char* style) {
    const auto* package = newest_hearth(packages, for_arm ? "arm64" : "amd64");
    return package == nullptr
               ? ""
               : fmt::format("<p><a class=\"{}\" href=\"/apt/{}\">Download for {}</a></p>\n", style,
                             package->file.path,
                             for_arm ? "a Raspberry Pi or another ARM computer"
                                     : "a PC with an Intel or AMD processor");
  };
  const std::string note = is_linux_pc
                               ? ""
                               : "<p>Hearth needs Linux, so open this page on a PC that has it. On "
                                 "Windows and macOS, it runs in a virtual machine.</p>\n";
  const auto found = std::ranges::find_if(packages, [is_arm](const Package& each) {
    return each.name == tarball_package && each.architecture == (is_arm ? "arm64" : "amd64");
  });
  const auto tarball =
      found == packages.end()
          ? ""
          : fmt::format(
                "<p>On another Linux, such as Fedora, unpack <a href=\"/apt/{}\">the tarball</a> "
                "and run <code>add-to-menu</code> in its folder.</p>\n",
                found->file.path);
  return note + link(is_arm, "button") + link(!is_arm, "") +
         "<p>Open the downloaded file to install it. It is for Debian 12, Ubuntu 22.04, Linux Mint "
         "21 and their later versions. To upgrade, download it and run this in its folder, because "
         "Ubuntu's App Center installs no newer file: <code>sudo apt install ./FILE</code></p>\n" +
         tarball;
}

std::string downloads(std::string_view origin, const std::vector<Package>& packages,
                      std::string_view browser) {
  if (packages.empty()) {
    return "<p>The operator has not published any packages yet.</p>";
  }
  std::map<std::pair<std::string, std::string>, const Package*> newest;
  for (const auto& package : packages) {
    newest.try_emplace({package.name, package.architecture}, &package);
  }
  std::string rows;
  for (const auto& [key, package] : newest) {
    rows += fmt::format("<tr><td><a href=\"/apt/{}\">{}</a></td><td>{}</td><td>{}</td></tr>\n",
                        package->file.path, package->name, package->version, package->architecture);
  }
  const auto* caution = origin.starts_with("https:")
                            ? ""
                            : " This connection is not encrypted, so compare the output of "
                              "<code>gpg --show-keys /etc/apt/keyrings/hearth.asc</code> with the "
                              "operator's fingerprint before you install.";
  return download_for(browser, packages) + fmt::format(apt_steps, origin, caution, rows);
}

}  // namespace

std::string_view state_of(const edge::RegionStatus& region) {
  if (region.super_peers_open == 0 && region.super_peers_draining > 0) {
    return "maintenance";
  }
  if (region.reached == region.listed) {
    return "up";
  }
  return region.super_peers_open > 0 ? "degraded" : "down";
}

std::string site_page(std::string_view origin, const Regions& regions,
                      const std::vector<Package>& packages, std::string_view browser) {
  std::string rows;
  for (const auto& [name, region] : regions) {
    rows += fmt::format("<tr><td>{0}</td><td class=\"{1}\">{1}</td><td>{2} of {3}</td></tr>\n",
                        name, state_of(region), region.reached, region.listed);
  }
  return fmt::format(site_frame, fmt::arg("style", site_style),
                     fmt::arg("downloads", downloads(origin, packages, browser)),
                     fmt::arg("regions", rows));
}

// The invitation stays in the fragment, which no request carries. One with several addresses is no
// valid URL, so the link has it as a query.
std::string_view join_script() {
  return R"(const form = document.querySelector("form");
const field = form.querySelector("input");
const fill = () => {
  if (/^#hearth/i.test(location.hash)) field.value = decodeURIComponent(location.hash.slice(1));
};
form.hidden = false;
form.addEventListener("submit", (event) => {
  event.preventDefault();
  location.href = "hearth:join?" + encodeURIComponent(field.value);
});
addEventListener("hashchange", fill);
fill();
)";
}

std::string status_json(const Regions& regions) {
  std::vector<std::string> entries;
  for (const auto& [name, region] : regions) {
    entries.push_back(json_object({{"name", json_text(name)},
                                   {"state", json_text(state_of(region))},
                                   {"serversListed", std::to_string(region.listed)},
                                   {"serversRunning", std::to_string(region.reached)}}));
  }
  return json_object({{"regions", json_array(entries)}}) + "\n";
}

}  // namespace hearth::site
