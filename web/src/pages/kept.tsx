// The page of what is kept on this device: the progress, the room, and what waits for the home.

import { mdiCellphoneArrowDown, mdiDeleteOutline } from "@mdi/js";
import { effect, signal, untracked } from "@preact/signals";
import { Cover } from "../items/cover";
import {
  holdReason,
  isDownloading,
  isFull,
  mayWaitForWifi,
  noRoom,
  problems,
  screenAdvice,
  tryAgain,
} from "../keeping/downloads";
import { remove, removeLostEntries } from "../keeping/main";
import { outbox } from "../requests/answers";
import { isOffline } from "../requests/client";
import { opensOffline } from "../state/app_copy";
import { downloadsOnlyOnWifi, pausesDownloads, qualityNames } from "../state/preferences";
import { hrefOf } from "../state/session";
import { allCopies, isLocked, partialCopy, wholeCopy } from "../store/copies";
import type { Keep } from "../store/database";
import { forgetEviction, itemsOf, keeps, keptFiles, wasEvicted } from "../store/keeps";
import { bytes, facts } from "../text/format";
import { Button, Check } from "../ui/controls";
import { LockedStore } from "../ui/locked_store";
import { Empty, Failure, Heading } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { plural, t } from "../words/words";

const sum = (numbers: number[]) => numbers.reduce((all, one) => all + one, 0);

/** Thousands of files are counted again only so often while they arrive. */
const countMs = 500;
const counts = signal(0);
let isCountDue = false;

effect(() => {
  void allCopies();
  if (isCountDue) return;
  isCountDue = true;
  setTimeout(() => {
    isCountDue = false;
    counts.value += 1;
  }, countMs);
});

function counted<T>(count: () => T): T {
  void counts.value;
  return untracked(count);
}

function KeptEntry({ keep: { item, quality, hasLeft } }: { keep: Keep }) {
  const files = keptFiles(item);
  const lacking = counted(() => files.filter(({ id }) => !wholeCopy(id)));
  const locked = counted(() => files.filter(isLocked).length);
  const whole = files.length - lacking.length;
  const begun = counted(() => files.flatMap(({ id }) => wholeCopy(id) ?? partialCopy(id) ?? []));
  const problem = lacking
    .map(({ id, title, available }) => {
      const why = available === false ? t("Its drive is not connected.") : problems.value[id];
      return why && t("“{title}” could not be fetched. {why}", { title, why });
    })
    .find(Boolean);
  const isWaiting = isOffline.value || isFull.value || holdReason.value || hasLeft || problem;
  const progress = isWaiting
    ? plural(files.length, "Waiting: {done} of {n} file", "Waiting: {done} of {n} files", {
        done: whole,
      })
    : plural(files.length, "Fetching: {done} of {n} file", "Fetching: {done} of {n} files", {
        done: whole,
      });
  const size = bytes(sum(begun.map((copy) => copy.size)));
  const name = qualityNames[quality as keyof typeof qualityNames];
  return (
    <li>
      <a class="row-main" href={hrefOf(item)}>
        <Cover item={item} size={128} />
        <span class="words">
          <span class="title" dir="auto">
            {item.title}
          </span>
          <span class="about" dir="auto">
            {facts(whole === files.length ? t("Kept") : progress, size, name)}
          </span>
          {whole < files.length && (
            <progress
              aria-hidden="true"
              value={sum(begun.map(({ share }) => share))}
              max={files.length}
            />
          )}
          {hasLeft && !locked && (
            <span class="about">{t("This has been removed from the library.")}</span>
          )}
          {locked > 0 && (
            <span class="about">
              {plural(
                locked,
                "{n} file is locked, because it is no longer in your library.",
                "{n} files are locked, because they are no longer in your library.",
              )}
            </span>
          )}
          {problem && <span class="problem">{problem}</span>}
        </span>
      </a>
      <Button
        icon={mdiDeleteOutline}
        label={t("Remove {title}", { title: item.title })}
        onClick={() => remove(item)}
      />
    </li>
  );
}

/** Only a secure page is told how much room it has. */
function Room() {
  const used = sum([...counted(allCopies).values()].map(({ size }) => size));
  const { value } = useLoad(
    async () =>
      navigator.storage && {
        ...(await navigator.storage.estimate()),
        isSafe: await navigator.storage.persisted(),
      },
    "",
    2000,
  );
  const free = value?.quota && bytes(Math.max(0, value.quota - (value.usage ?? 0)));
  return (
    <p class="about">
      {t("Hearth uses {size} here, with the next songs of the queue.", { size: bytes(used) })}{" "}
      {free
        ? t("The browser allows {size} more.", { size: free })
        : t("The browser does not say how much room is left.")}{" "}
      {!value?.isSafe && t("It may erase all of it when the device is full.")}
    </p>
  );
}

function DownloadChoices() {
  const advice = holdReason.value ?? (isDownloading.value && screenAdvice.value);
  return (
    <>
      <Check
        label={t("Pause downloads")}
        checked={pausesDownloads.value === "yes"}
        onChange={(isOn) => (pausesDownloads.value = isOn ? "yes" : "no")}
      />
      {mayWaitForWifi() && (
        <Check
          label={t("Download only on wifi")}
          checked={downloadsOnlyOnWifi.value === "yes"}
          onChange={(isOn) => (downloadsOnlyOnWifi.value = isOn ? "yes" : "no")}
        />
      )}
      {advice && <p class="about">{advice}</p>}
    </>
  );
}

export function KeptScreen() {
  const incomplete = keeps.value.filter((keep) => itemsOf(keep).some(({ hasLeft }) => hasLeft));
  const waiting = outbox.value.length;
  return (
    <>
      <Heading title={t("On this device")} />
      {wasEvicted.value && (
        <div class="failure" role="alert">
          <p>
            {t(
              "The browser has erased what was kept here. Make room on the device, load the page again, and keep it anew.",
            )}
          </p>
          <Button onClick={forgetEviction}>{t("Dismiss")}</Button>
        </div>
      )}
      {isFull.value && <Failure error={noRoom} retry={tryAgain} />}
      <Room />
      <LockedStore />
      <DownloadChoices />
      {!opensOffline && (
        <p class="about">
          {t(
            "At this address, what is kept plays without a network only while the page stays open. To open the app offline, use the home's HTTPS address.",
          )}
        </p>
      )}
      {waiting > 0 && isOffline.value && (
        <p class="about">
          {plural(
            waiting,
            "Waiting for the home: {n} change.",
            "Waiting for the home: {n} changes.",
          )}
        </p>
      )}
      {keeps.value.length === 0 && (
        <Empty icon={mdiCellphoneArrowDown}>
          {t("Choose “Keep on this device” in the menu of an album, playlist, book or film.")}
        </Empty>
      )}
      <ul class="entries kept">
        {keeps.value.map((keep) => (
          <KeptEntry key={keep.item.id} keep={keep} />
        ))}
      </ul>
      {incomplete.length > 0 && (
        <Button onClick={() => Promise.all(incomplete.map(removeLostEntries))}>
          {t("Remove the entries that have left the library")}
        </Button>
      )}
      {Object.keys(problems.value).length > 0 && !isFull.value && (
        <Button onClick={tryAgain}>{t("Try again")}</Button>
      )}
    </>
  );
}
