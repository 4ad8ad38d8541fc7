// The settings menu. It offers what this login may do.

import {
  mdiAccountCircle,
  mdiAccountGroup,
  mdiApps,
  mdiRemoteTv,
  mdiBackupRestore,
  mdiCellphone,
  mdiDlna,
  mdiFolderSearch,
  mdiHeartPulse,
  mdiHelpCircleOutline,
  mdiImageSearch,
  mdiLanConnect,
  mdiLinkVariant,
  mdiLogout,
  mdiMonitor,
  mdiPlayNetwork,
  mdiPower,
  mdiRadioTower,
  mdiSwapVertical,
  mdiTelevision,
  mdiTune,
} from "@mdi/js";
import type { FunctionComponent } from "preact";
import { isOffline } from "../requests/client";
import type { Ability } from "../api/types";
import { Words } from "../items/items";
import { unlessOffline } from "../requests/offline";
import { emptyOutbox } from "../library/outbox";
import { saveQueue } from "../player/saved_queue";
import { MenuLink } from "../pages/lists";
import { chosenOutput, lastLogin } from "../state/preferences";
import { keeps } from "../store/keeps";
import { can, homeId, homes, signedIn, signOut } from "../state/session";
import { Button } from "../ui/controls";
import { confirm } from "../ui/dialog";
import { Heading, Loading } from "../ui/states";
import { AccountPage } from "./account";
import { ActivityPage } from "./activity";
import { AutostartPage, StopButton } from "./autostart";
import { BackupsPage } from "./backups";
import { ConnectionPage } from "./connection";
import { DataPage } from "./data";
import { DlnaPage } from "./dlna";
import { AppsPage, LinksPage, TvAppsPage } from "./grants";
import { HealthPage } from "./health";
import { HelpPage } from "./help";
import { LibraryPage } from "./library";
import { PersonsPage } from "./persons";
import { PhonePage } from "./phone";
import { PlaybackPage } from "./playback";
import { PostersPage } from "./posters";
import { ScreensPage } from "./screens";
import { ScrobblingPage } from "./scrobbling";
import { VisitPage } from "./visit";
import { t } from "../words/words";

interface SettingsPage {
  name: string;
  title: string;
  about: string;
  icon: string;
  needs?: Ability[];
  needsHome?: boolean;
  Page: FunctionComponent;
}

const groups: Record<string, SettingsPage[]> = {
  [t("You")]: [
    {
      name: "playback",
      title: t("Playback and appearance"),
      about: t("Quality limit, language, theme, keys"),
      icon: mdiTune,
      Page: PlaybackPage,
    },
    {
      name: "data",
      title: t("Your data"),
      about: t("Export, or import from another program"),
      icon: mdiSwapVertical,
      needsHome: true,
      Page: DataPage,
    },
    {
      name: "connection",
      title: t("Connection"),
      about: t("Direct or through a relay, and how fast"),
      icon: mdiLanConnect,
      needsHome: true,
      Page: ConnectionPage,
    },
    {
      name: "tv-apps",
      title: t("TV apps"),
      about: t("Jellyfin apps on Roku, Google TV, Fire TV and Apple TV"),
      icon: mdiRemoteTv,
      needs: ["logins"],
      needsHome: true,
      Page: TvAppsPage,
    },
    {
      name: "apps",
      title: t("Subsonic apps"),
      about: t("Passwords for other players and the car"),
      icon: mdiApps,
      needs: ["logins"],
      needsHome: true,
      Page: AppsPage,
    },
    {
      name: "scrobbling",
      title: t("Scrobbling"),
      about: t("Send your plays to ListenBrainz"),
      icon: mdiRadioTower,
      needs: ["scrobbling"],
      Page: ScrobblingPage,
    },
    {
      name: "help",
      title: t("Help"),
      about: t("Short answers to common questions"),
      icon: mdiHelpCircleOutline,
      Page: () => <HelpPage offers={offersPage} />,
    },
  ],
  [t("Family")]: [
    {
      name: "persons",
      title: t("People"),
      about: t("A place for each family member"),
      icon: mdiAccountGroup,
      needs: ["persons"],
      needsHome: true,
      Page: PersonsPage,
    },
    {
      name: "phone",
      title: t("Phones and browsers"),
      about: t("Sign one in, or revoke it"),
      icon: mdiCellphone,
      needs: ["logins"],
      needsHome: true,
      Page: PhonePage,
    },
    {
      name: "links",
      title: t("Share links"),
      about: t("For people without an account"),
      icon: mdiLinkVariant,
      needs: ["links"],
      needsHome: true,
      Page: LinksPage,
    },
  ],
  [t("TVs")]: [
    {
      name: "screens",
      title: t("Screens"),
      about: t("Play on the browser of any TV"),
      icon: mdiMonitor,
      needs: ["screens"],
      Page: ScreensPage,
    },
    {
      name: "dlna",
      title: "DLNA",
      about: t("Let TVs and radios browse the library"),
      icon: mdiDlna,
      needs: ["manage"],
      Page: DlnaPage,
    },
    {
      name: "visit",
      title: t("Visit"),
      about: t("Let a friend's TV browse your library"),
      icon: mdiTelevision,
      needs: ["visits"],
      Page: VisitPage,
    },
  ],
  [t("This home")]: [
    {
      name: "activity",
      title: t("Who is playing"),
      about: t("Look before you switch the computer off"),
      icon: mdiPlayNetwork,
      needs: ["activity"],
      needsHome: true,
      Page: ActivityPage,
    },
    {
      name: "library",
      title: t("Folders and scan"),
      about: t("Add a disk, or see skipped files"),
      icon: mdiFolderSearch,
      needs: ["scan"],
      needsHome: true,
      Page: LibraryPage,
    },
    {
      name: "posters",
      title: t("Posters and plots"),
      about: t("Look up films and series at TMDB"),
      icon: mdiImageSearch,
      needs: ["manage"],
      Page: PostersPage,
    },
    {
      name: "backups",
      title: t("Backups"),
      about: t("Made daily, or now"),
      icon: mdiBackupRestore,
      needs: ["manage"],
      Page: BackupsPage,
    },
    {
      name: "health",
      title: t("Health and version"),
      about: t("Have the home check itself"),
      icon: mdiHeartPulse,
      needs: ["manage"],
      Page: HealthPage,
    },
    {
      name: "autostart",
      title: t("Start with the computer"),
      about: t("So that phones can always play"),
      icon: mdiPower,
      needs: ["setup"],
      Page: AutostartPage,
    },
    {
      name: "account",
      title: t("Account"),
      about: t("Devices, shares and usage"),
      icon: mdiAccountCircle,
      needs: ["account", "setup"],
      Page: AccountPage,
    },
  ],
};

/** An embedded home asks no outside service, neither for scrobbling nor for posters. */
const isOffered = ({ name, needs }: SettingsPage) =>
  (needs?.some(can) ?? true) && (name !== "posters" || can("scrobbling"));

function offersPage(name: string): boolean {
  return Object.values(groups).some((pages) =>
    pages.some((page) => page.name === name && isOffered(page)),
  );
}

/** Sends what signing out would erase, and says whether the home has it all. */
async function sendEverything(): Promise<boolean> {
  await unlessOffline(saveQueue().catch(() => {}));
  return emptyOutbox();
}

/** The reload drops whatever the page still holds of the library. */
async function askToSignOut(): Promise<void> {
  const wasSent = await sendEverything();
  const kept = keeps.value.length > 0 ? ` ${t("What is kept on this device is erased.")}` : "";
  const unsent = wasSent ? "" : ` ${t("Changes that the home lacks are lost.")}`;
  const later = isOffline.value
    ? ` ${t("The login ends when this browser next reaches the home.")}`
    : "";
  const text = t("To come back, this browser needs a new code.") + kept + unsent + later;
  if (!(await confirm(t("Sign out?"), text, t("Sign out")))) return;
  // The music has played on during the question.
  if (!(await sendEverything()) && wasSent) return askToSignOut();
  await signOut();
  lastLogin.value = chosenOutput.value = "";
  location.replace("/");
}

function Group({ title, pages }: { title: string; pages: SettingsPage[] }) {
  if (pages.length === 0) return null;
  return (
    <section>
      <h2 dir="auto">{title}</h2>
      <ul class="links">
        {pages.map((page) => (
          <MenuLink key={page.name} href={`#/settings/${page.name}`} icon={page.icon}>
            <Words title={page.title} about={page.about} />
          </MenuLink>
        ))}
      </ul>
    </section>
  );
}

function Menu() {
  const login = signedIn()?.login;
  return (
    <>
      <Heading title={t("Settings")} isTop />
      {Object.entries(groups).map(([title, pages]) => (
        <Group key={title} title={title} pages={pages.filter(isOffered)} />
      ))}
      {can("setup") && <StopButton />}
      {login && (
        <div class="buttons spaced">
          <span class="about">
            {login.person
              ? t("Signed in as {person} on {name}", { person: login.person, name: login.name })
              : t("Signed in as {name}", { name: login.name })}
          </span>
          <Button icon={mdiLogout} onClick={askToSignOut}>
            {t("Sign out")}
          </Button>
        </div>
      )}
      <p class="about">
        <a href="/licences.txt">{t("Licences of the libraries in this app")}</a>
      </p>
    </>
  );
}

function Content({ page }: { page: SettingsPage }) {
  if (!isOffered(page)) {
    const remedy =
      signedIn()?.kind === "person"
        ? t("Ask the home's owner.")
        : page.needs?.some((need) => need === "manage" || need === "activity")
          ? t("The owner can, at the home's own address or on its computer.")
          : t("Open Hearth on the home's computer, or at a gateway.");
    return (
      <p>
        {t("This login cannot do that.")} {remedy}
      </p>
    );
  }
  if (page.needsHome && !homeId.value)
    return homes.value ? <p>{t("No home is connected yet.")}</p> : <Loading />;
  return <page.Page key={page.needsHome && homeId.value} />;
}

export function SettingsScreen(props: { page?: string }) {
  const page = Object.values(groups)
    .flat()
    .find(({ name }) => name === props.page);
  return (
    <div class="settings">
      {page && <Heading title={page.title} />}
      {page ? <Content page={page} /> : <Menu />}
    </div>
  );
}
