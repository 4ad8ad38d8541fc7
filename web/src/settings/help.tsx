// Short answers for a household. The app works without the internet, so they are part of it.

import { Panel } from "../ui/entry";
import { t } from "../words/words";

const answers: [title: string, text: string, page: string, link: string][] = [
  [
    t("Add music, films or photos"),
    t(
      "Copy them into one of the home's folders, and they appear by themselves. The owner adds a new disk or folder in the settings.",
    ),
    "library",
    t("Folders and scan"),
  ],
  [
    t("Get posters and plots"),
    t(
      "Put a picture named poster.jpg into a film's own folder. Or the owner lets the home look up all films and series at TMDB.",
    ),
    "posters",
    t("Posters and plots"),
  ],
  [
    t("Let somebody in"),
    t(
      "Add each family member as a person, and let them scan their QR code. For anybody else, choose “Share a link” in the menu of an album, film or folder.",
    ),
    "persons",
    t("People"),
  ],
  [
    t("Play on a TV"),
    t(
      "Open the home's address in the TV's browser, with /tv at its end, and enter the code that it shows. Then choose “Play on …”.",
    ),
    "screens",
    t("Screens"),
  ],
  [
    t("Play away from home"),
    t(
      "This needs a VPN to the home, such as Tailscale or WireGuard, or a Hearth server. The owner turns either on at the home's computer.",
    ),
    "phone",
    t("Phones and browsers"),
  ],
  [
    t("Keep your playlists safe"),
    t(
      "The home makes a backup every day. Choose a backup folder on another disk, at the home's computer.",
    ),
    "backups",
    t("Backups"),
  ],
  [
    t("When something does not play"),
    t(
      "Check that the home's computer is on, and that its disks are connected. The owner can have the home check itself.",
    ),
    "health",
    t("Health and version"),
  ],
];

/** `offers` says whether this login may open a page of the settings. */
export function HelpPage({ offers }: { offers: (page: string) => boolean }) {
  return (
    <>
      <p>
        <a class="button" href="/manual/docs/questions.html" target="_blank" rel="noreferrer">
          {t("Open the manual")}
        </a>
      </p>
      {answers.map(([title, text, page, link]) => (
        <Panel key={page} title={title}>
          <p>{text}</p>
          {offers(page) && <a href={`#/settings/${page}`}>{link}</a>}
        </Panel>
      ))}
      <p class="about">
        {t(
          "This product uses TMDB and the TMDB APIs but is not endorsed, certified, or otherwise approved by TMDB.",
        )}
      </p>
    </>
  );
}
