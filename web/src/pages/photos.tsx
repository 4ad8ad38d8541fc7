// The timeline: photos and clips by month, the newest first.

import { mdiCast, mdiImage, mdiPlayBoxMultiple } from "@mdi/js";
import { signal } from "@preact/signals";
import type { RefObject } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { childrenOf, fetchAll } from "../requests/library";
import type { Item } from "../api/types";
import { EmptyList, layouts, Tile } from "../items/items";
import { dialogs } from "../items/menu";
import { useFresh } from "../library/use_fresh";
import { PagedList, type Sequence } from "../library/paged_list";
import { lastSeenIn } from "../items/open_viewer";
import "../items/viewer"; // A tap on a photo then waits for no download.
import { playSlides } from "../player/commands";
import { canPlayOn, homeId, revision } from "../state/session";
import { Button, Select } from "../ui/controls";
import { Failure, Heading, Loaded } from "../ui/states";
import { Virtual, type VirtualHandle } from "../ui/virtual";
import { HowToAdd } from "./lists";
import { PhotoEditor } from "../items/photo_editor";
import { dayOf } from "../text/format";
import { photoLists, PhotoPlaces } from "./photo_lists";
import { t } from "../words/words";

/** The lists of all months as one. The months' counts give its layout before any photo is known. */
class Timeline implements Sequence {
  readonly isNewestFirst = true;
  readonly counts: number[];
  readonly total: number;
  private readonly months: { start: number; end: number; list: PagedList }[];
  private readonly wanted = signal<PagedList[]>([]);

  constructor(months: Item[]) {
    let end = 0;
    this.counts = months.map(({ childCount }) => childCount ?? 0);
    this.months = months.map((month) => ({
      start: end,
      end: (end += month.childCount ?? 0),
      list: new PagedList({ ...childrenOf(month), sort: "-date" }),
    }));
    this.total = end;
  }

  get error(): unknown {
    return this.wanted.value.find((list) => list.error)?.error;
  }

  at(index: number): Item | undefined {
    const month = this.months.find(({ end }) => index < end);
    return month?.list.at(index - month.start);
  }

  /** The earliest photo of the month that has the photo `index`. */
  startOfMonth(index: number): number {
    return (this.months.find(({ end }) => index < end)?.end ?? this.total) - 1;
  }

  want(first: number, last: number): void {
    const months = this.months.filter(({ start, end }) => first < end && last >= start);
    months.forEach(({ start, end, list }) =>
      list.want(first - start, Math.min(last, end - 1) - start),
    );
    const lists = months.map(({ list }) => list);
    if (lists.some((list) => !this.wanted.peek().includes(list))) this.wanted.value = lists;
  }

  async fetchFrom(first: number, most: number): Promise<Item[]> {
    const last = first + most;
    const parts = this.months
      .filter(({ start, end }) => first < end && last > start)
      .map(({ start, end, list }) => {
        const from = Math.max(first, start);
        return list.fetchFrom(from - start, Math.min(last, end) - from);
      });
    return (await Promise.all(parts)).flat();
  }

  async pick(indices: number[]): Promise<Item[]> {
    const parts = this.months.map(({ start, end, list }) =>
      list.pick(indices.filter((at) => at >= start && at < end).map((at) => at - start)),
    );
    return (await Promise.all(parts)).flat();
  }

  /** All that was taken on the days of the photos at `indices`. */
  async sameDays(indices: number[]): Promise<number[]> {
    const days = new Set((await this.pick(indices)).map(dayOf).filter(Boolean));
    const parts = this.months
      .filter(({ start, end }) => indices.some((at) => at >= start && at < end))
      .map(async ({ start, end, list }) =>
        (await list.fetchFrom(0, end - start)).flatMap((item, at) =>
          days.has(dayOf(item)) ? start + at : [],
        ),
      );
    return (await Promise.all(parts)).flat();
  }

  refresh(): void {
    this.months.forEach(({ list }) => list.expire());
    this.wanted.peek().forEach((list) => list.refresh());
  }
}

/** `here` gives the photo with which a slide show begins. */
function usePlace(months: Item[], timeline: Timeline, handle: RefObject<VirtualHandle | null>) {
  // One of the last months cannot be scrolled to the top, so it counts until the page is scrolled.
  const chosen = useRef<{ id?: string; scrollY: number }>(undefined);
  const jump = (at: string) => {
    if (!at) return;
    handle.current?.scrollToSection(Number(at));
    chosen.current = { id: months[Number(at)]?.id, scrollY };
  };
  const lastShown = useRef(0);
  const here = () => {
    const at = months.findIndex(({ id }) => id === chosen.current?.id);
    if (at >= 0 && chosen.current?.scrollY === scrollY)
      return timeline.counts.slice(0, at + 1).reduce((sum, count) => sum + count) - 1;
    // At the top, the newest month may have only a photo or two.
    return timeline.startOfMonth(handle.current?.firstShown() || lastShown.current);
  };
  return { jump, here, lastShown };
}

function Months({ months }: { months: Item[] }) {
  const shape = months.map(({ id, childCount }) => `${id} ${childCount}`).join();
  const timeline = useMemo(() => new Timeline(months), [shape]);
  const titles = useMemo(() => months.map(({ title }) => title), [shape]);
  const handle = useRef<VirtualHandle>(null);
  useEffect(() => timeline.refresh(), [revision.value]);
  const options = titles.map((title, at): [string, string] => [`${at}`, title]);
  const { jump, here, lastShown } = usePlace(months, timeline, handle);
  const playOn = async () => {
    const first = here();
    (await dialogs()).playOn(() => playSlides(timeline, first));
  };
  const cell = (index: number) => {
    const item = timeline.at(index);
    return item ? (
      <Tile key={item.id} item={item} list={timeline} index={index} />
    ) : (
      <span class="placeholder" />
    );
  };
  return (
    <>
      <div class="month-chooser">
        <Button
          icon={mdiPlayBoxMultiple}
          label={t("Slide show")}
          onClick={() => playSlides(timeline, here())}
        />
        {canPlayOn() && <Button icon={mdiCast} label={t("Play on …")} onClick={playOn} />}
        <Select
          label={t("Go to a month")}
          options={[["", t("Go to …")], ...options]}
          onChange={jump}
          isCompact
        />
      </div>
      <PhotoPlaces />
      {timeline.error !== undefined && (
        <Failure error={timeline.error} retry={() => timeline.refresh()} />
      )}
      <PhotoEditor
        list={timeline}
        widen={{ text: t("Whole day"), run: (at) => timeline.sameDays(at) }}
      >
        <Virtual
          class="tiles"
          counts={timeline.counts}
          titles={titles}
          shape={layouts.tiles.shape}
          cell={cell}
          onRange={(first, last) => timeline.want(first, (lastShown.current = last))}
          handle={handle}
          reveal={lastSeenIn(timeline)}
          idAt={(index) => timeline.at(index)?.id}
        />
      </PhotoEditor>
    </>
  );
}

function TimelineScreen() {
  const home = homeId.value;
  const months = useFresh((isFresh) => fetchAll({ home, view: "months", isFresh }), home);
  return (
    <>
      <Heading title={t("Photos")} isTop />
      <Loaded of={months}>
        {(all) =>
          all.length > 0 ? (
            <Months months={all} />
          ) : (
            <EmptyList icon={mdiImage}>
              {t("No photo has been found in the home's media folders.")} <HowToAdd />
            </EmptyList>
          )
        }
      </Loaded>
    </>
  );
}

export function PhotosScreen({ part }: { part?: string }) {
  const chosen = photoLists.find(({ name }) => name === part);
  if (!chosen) return <TimelineScreen />;
  return (
    <>
      <Heading title={t("Photos")} isTop />
      <PhotoPlaces shown={chosen.name} />
      <chosen.List />
    </>
  );
}
