// The page of what is kept on this device: the progress, the room, and what waits for the home.

import { mdiCellphoneArrowDown, mdiDeleteOutline } from "@mdi/js";
import { Cover } from "../items/cover";
import { isFull, noRoom, problems, tryAgain } from "../keeping/downloads";
import { remove } from "../keeping/main";
import { outbox } from "../library/outbox";
import { isOffline } from "../requests/client";
import { opensOffline } from "../state/app_copy";
import { qualityNames } from "../state/preferences";
import { hrefOf } from "../state/session";
import { copies, copyOf } from "../store/copies";
import type { Keep } from "../store/database";
import { forgetEviction, keeps, keptFiles, wasEvicted } from "../store/keeps";
import { bytes, facts } from "../text/format";
import { Button } from "../ui/controls";
import { Empty, Failure, Heading } from "../ui/states";
import { useLoad } from "../ui/use_load";
import { plural, t } from "../words/words";

const sum = (numbers: number[]) => numbers.reduce((all, one) => all + one, 0);

function KeptEntry({ keep: { item, quality } }: { keep: Keep }) {
  const files = keptFiles(item);
  const whole = files.filter(copyOf).length;
  const begun = files.flatMap(({ id }) => copies.value.get(id) ?? []);
  const problem = files
    .filter((file) => !copyOf(file))
    .map(({ id, title, available }) => {
      const why = available === false ? t("Its drive is not connected.") : problems.value[id];
      return why && t("“{title}” could not be fetched. {why}", { title, why });
    })
    .find(Boolean);
  const isWaiting = isOffline.value || isFull.value || problem;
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
  const used = sum([...copies.value.values()].map(({ size }) => size));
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

export function KeptScreen() {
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
      {Object.keys(problems.value).length > 0 && !isFull.value && (
        <Button onClick={tryAgain}>{t("Try again")}</Button>
      )}
    </>
  );
}
