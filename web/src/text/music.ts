// Turns the tags of albums and tracks into what a screen shows.

import type { Item } from "../api/types";
import { facts } from "./format";
import { locale, t } from "../words/words";

type Tagged = Pick<Item, "title" | "disc" | "composer" | "tags">;

/** A date of the form 1994, 1994-03 or 1994-03-12, only as exact as it is tagged. */
export function taggedDate(text: string, language = locale): string {
  const [whole, year, month, day] = /^(\d{4})-(\d\d)(?:-(\d\d))?/.exec(text) ?? [];
  const date = new Date(`${year}-${month}-${day ?? "01"}T00:00:00Z`);
  if (!whole || Number.isNaN(date.getTime())) return text;
  const days = day ? "numeric" : undefined;
  return date.toLocaleDateString(language, {
    day: days,
    month: "long",
    year: "numeric",
    timeZone: "UTC",
  });
}

/** When and by whom an album was released, if its tags say more than the year. */
export function releaseOf({ year, tags = {} }: Pick<Item, "year" | "tags">): string {
  const { releasedate, date = `${year ?? ""}`, originaldate = "", label } = tags;
  const released = releasedate ?? date;
  const isReissue = originaldate && !released.startsWith(originaldate.slice(0, 4));
  return facts(
    released &&
      (released !== `${year}` || isReissue) &&
      t("Released {date}", { date: taggedDate(released) }),
    isReissue && t("First released {date}", { date: taggedDate(originaldate) }),
    label,
  );
}

const roleNames: Record<string, string> = {
  albumartist: t("Album artist"),
  djmixer: t("DJ mixer"),
  arranger: t("Arranger"),
  artist: t("Artist"),
  composer: t("Composer"),
  conductor: t("Conductor"),
  narrator: t("Narrator"),
  engineer: t("Engineer"),
  lyricist: t("Lyricist"),
  mixer: t("Mixer"),
  performer: t("Performer"),
  producer: t("Producer"),
  remixer: t("Remixer"),
  writer: t("Writer"),
};

export function roleName(role: string): string {
  return roleNames[role] ?? role.charAt(0).toUpperCase() + role.slice(1);
}

/** Each credited artist once, with all roles. */
export function creditsOf({ artists = [] }: Item): { id?: string; name: string; roles: string }[] {
  return [...new Set(artists.map(({ name }) => name))].map((name) => {
    const credits = artists.filter((credit) => credit.name === name);
    const roles = credits.map(({ role, instrument }) => roleName(instrument ?? role));
    return { id: credits.find(({ id }) => id)?.id, name, roles: roles.join(", ") };
  });
}

/** The work of which the track at `index` is a part. Taggers also give every pop song a work. */
export function workAt(tracks: (Tagged | undefined)[], index: number): string | undefined {
  const { work, movement } = tracks[index]?.tags ?? {};
  const isShared = [index - 1, index + 1].some((at) => tracks[at]?.tags?.work === work);
  return movement || isShared ? work : undefined;
}

const numerals = "I II III IV V VI VII VIII IX X XI XII".split(" ");

/** The title of a track below the heading of its work. */
export function movementTitle({ title, tags = {} }: Tagged): string {
  const { work = "", movement, movementnumber } = tags;
  const number = numerals[Number(movementnumber) - 1] ?? movementnumber;
  if (!movement) return (title.startsWith(`${work}: `) && title.slice(work.length + 2)) || title;
  return number && !/^[IVX\d]+\./.test(movement) ? `${number}. ${movement}` : movement;
}
