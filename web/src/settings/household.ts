// The account with its devices and shares, as the account's panels read it.

import { get, getAll } from "../requests/client";
import type { Account, Device, Home, Homes, Share } from "../api/types";
import { tell } from "../state/notices";
import { t } from "../words/words";

export interface Household {
  account: Account;
  devices: Device[];
  shares: Share[];
}

export interface PanelProps {
  household: Household;
  reload: () => void;
}

export async function fetchHousehold(): Promise<Household> {
  const [account, devices, shares] = await Promise.all([
    get<Account>("/account"),
    getAll<Device>("/devices", "devices"),
    getAll<Share>("/shares", "shares"),
  ]);
  devices.sort((one, other) => one.name.localeCompare(other.name));
  return { account, devices, shares };
}

export function deviceName({ devices }: Household, id = ""): string {
  return devices.find((device) => device.id === id)?.name ?? id.slice(0, 8);
}

/** Only an account that has a share now is known by name. */
export function friendName({ shares }: Household, id: string): string {
  const friend = shares.find(({ account }) => account.id === id)?.account;
  return friend?.name ?? t("account {id}", { id: id.slice(0, 8) });
}

/** A home that is online hears of a change within five seconds. */
const confirmationTries = 10;

async function followHomes(done: string, event: number): Promise<void> {
  const knows = (home: Home) => (home.accountEvents ?? 0) >= event;
  for (let tries = 0; tries < confirmationTries; tries += 1) {
    const homes = (await get<Homes>("/homes")).homes.filter(({ owner }) => !owner);
    const say = (test: (home: Home) => boolean, words: (names: string) => string) => {
      const names = homes.filter(test).map(({ name }) => name || t("a home"));
      return names.length > 0 ? ` ${words(names.join(", "))}` : "";
    };
    const behind = say(
      (home) => home.online && !knows(home),
      (names) => t("Not confirmed yet by {names}.", { names }),
    );
    const heard = say(
      (home) => home.online && knows(home),
      (names) => t("Confirmed by {names}.", { names }),
    );
    const away = say(
      (home) => !home.online,
      (names) => t("Offline: {names}, which will hear of it within 5 s of being back.", { names }),
    );
    tell(done + heard + behind + away);
    if (!behind) return;
    await new Promise((settle) => setTimeout(settle, 1000));
  }
}

/** Tells that something is `done`, and which homes know of the account's event that did it. */
export function tellWithHomes(done: string, event: number): void {
  followHomes(done, event).catch(() =>
    tell(`${done} ${t("The homes could not be asked to confirm it.")}`),
  );
}
