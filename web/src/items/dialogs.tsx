// The dialogs behind an item's menu. They are fetched when one is first opened.

import { mdiDownload, mdiImage, mdiLinkVariant, mdiPlaylistMusic, mdiShareVariant } from "@mdi/js";
import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { get, send, urlOf } from "../requests/client";
import {
  childrenOf,
  fetchAll,
  fetchFiles,
  fetchItem,
  fetchPhotoAlbums,
  homePath,
} from "../requests/library";
import type { Item, Link, Links, PlaylistExport } from "../api/types";
import { bytes, dayOf, facts, length, listed, takenAt, when } from "../text/format";
import { creditsOf } from "../text/music";
import { reachOf } from "../text/reach";
import { tagLabel } from "../text/tags";
import { saveText, saveUrl } from "../browser/save";
import { useLoad } from "../ui/use_load";
import { offerUndo, tell } from "../state/notices";
import { can, hrefOf, isAtLanAddress, revision } from "../state/session";
import { Button, Field, Form, Icon, Select } from "../ui/controls";
import { Dialog, openDialog, openTask } from "../ui/dialog";
import { Entry } from "../ui/entry";
import { PlaceChoice } from "../ui/place_choice";
import { Copyable, QrCode } from "../ui/secret";
import { Loaded } from "../ui/states";
import { byTime } from "../library/album_order";
import { changePlaylist } from "../library/changes";
import { mayAskHome } from "../library/contents";
import { fetchLinked, fetchLinks } from "../library/links";
import { postOnce, randomChangeId } from "../library/outbox";
import { ownPlaylist } from "../library/playlist_edits";
import { addEntries, addPhotos } from "./playlist_actions";
import { plural, t } from "../words/words";

interface PlaylistsProps {
  home: string;
  items: Item[];
  isAlbum: boolean;
  close: () => void;
}

function Playlists({ home, items, isAlbum, close }: PlaylistsProps) {
  // No list can be tapped before it is known which ones have a link.
  const playlists = useLoad(() =>
    Promise.all([
      isAlbum ? fetchPhotoAlbums(home) : fetchAll({ home, view: "playlists" }),
      fetchLinked(home),
    ]),
  );
  const create = async (name: string) => {
    await changePlaylist({ home, title: name }, "POST", { name, items: items.map(({ id }) => id) });
    close();
    tell(t("Added to “{name}”.", { name }));
  };
  const add = async (playlist: Item, hasLink: boolean) => {
    const { known, undo } = await (isAlbum ? addPhotos : addEntries)(playlist, items);
    const name = playlist.title;
    const added = hasLink
      ? t("Added to “{name}”, which is shared by a link.", { name })
      : t("Added to “{name}”.", { name });
    const again = isAlbum
      ? plural(
          known,
          "{n} photo was in the album already.",
          "{n} photos were in the album already.",
        )
      : plural(
          known,
          "{n} track is now in it more than once.",
          "{n} tracks are now in it more than once.",
        );
    close();
    tell([undo && added, known && again].filter(Boolean).join(" "));
    if (undo) offerUndo(undo);
  };
  return (
    <Dialog title={isAlbum ? t("Add to album") : t("Add to playlist")}>
      <Form
        submit={isAlbum ? t("Create album") : t("Create playlist")}
        onSubmit={(read) => create(read("name"))}
      >
        <Field
          label={isAlbum ? t("Name of a new album") : t("Name of a new playlist")}
          name="name"
          required
          maxLength={256}
        />
      </Form>
      <Loaded of={playlists}>
        {([all, linked]) => (
          <div class="menu">
            {all
              .filter((one) => ownPlaylist(one) && !one.isWaiting)
              .map((one) => (
                <Button
                  key={one.id}
                  icon={linked.has(one.id) ? mdiLinkVariant : isAlbum ? mdiImage : mdiPlaylistMusic}
                  onClick={() => add(one, linked.has(one.id))}
                >
                  {facts(one.title, linked.has(one.id) && t("Shared by a link"))}
                </Button>
              ))}
          </div>
        )}
      </Loaded>
    </Dialog>
  );
}

const isPhoto = ({ kind, role }: Item) => kind === "image" || role === "clip";

export function addToPlaylist(first: Item, others: Item[] = []): Promise<boolean> {
  const chosen = [first, ...others].filter(({ home }) => home === first.home);
  const isAlbum = chosen.every(isPhoto);
  const items = isAlbum ? byTime(chosen) : chosen;
  return openTask((done, close) => {
    const finish = () => {
      done();
      close();
    };
    return <Playlists isAlbum={isAlbum} home={first.home} items={items} close={finish} />;
  });
}

export function LinkDetails({ link }: { link: Link }) {
  const { url, title, expiresAt } = link;
  const share = () => void navigator.share({ title, url }).catch(() => {});
  return (
    <>
      <QrCode label={t("QR code of the link")} text={url} />
      <Copyable what="link" text={url} />
      <p class="about">
        {expiresAt
          ? t("It works until {time}.", { time: when(expiresAt) })
          : t("It works until you revoke it in Settings.")}{" "}
        {reachOf(link)}
      </p>
      {"share" in navigator && (
        <Button icon={mdiShareVariant} class="primary" onClick={share}>
          {t("Send")}
        </Button>
      )}
    </>
  );
}

export const lifetimes: [string, string][] = [
  ["7", t("After a week")],
  ["1", t("After a day")],
  ["30", t("After 30 days")],
  ["", t("Never")],
];

/** Says what else a link to the item will come to give. */
function growthOf({ kind, collection, rules }: Item): string | undefined {
  if (rules) return t("The link also gives whatever its rules choose later.");
  if (collection === "playlistFile") return undefined;
  if (collection === "playlist") return t("The link also gives whatever you add to it later.");
  return kind === "container"
    ? t("The link also gives whatever is later added to its folders.")
    : undefined;
}

/** A folder or a playlist may get its first photo after it was shared. */
export const mayHoldPhotos = (item: Item) =>
  isPhoto(item) || (item.kind === "container" && /^(playlist.*)?$/.test(item.collection ?? ""));

/** Says so if a new link will not work for a friend elsewhere, and leads to where that is mended. */
function ReachWarning({ reach: { publicUrl, lanUrl }, item }: { reach: Links; item: Item }) {
  if (!publicUrl)
    return (
      <p>
        <strong>
          {lanUrl
            ? t(
                "This link will work only in the home's network, because the home has no public address.",
              )
            : t(
                "This link will work only on the home's computer, because the home has no public address.",
              )}
        </strong>{" "}
        {can("logins") && <a href="#/settings/phone">{t("Set up remote access")}</a>}
      </p>
    );
  if (!isAtLanAddress()) return null;
  // Whoever listens on the wifi can copy this login, so it must give nothing to the internet.
  return (
    <>
      <p>
        <strong>{t("A link that you create here will work only in the home's network.")}</strong>{" "}
        {t(
          "For a friend elsewhere, create it at the home's public address, or on the home's computer. The public address has its own sign-in.",
        )}
      </p>
      <a
        class="button primary"
        href={`${publicUrl}/${hrefOf(item)}`}
        target="_blank"
        rel="noreferrer"
      >
        {t("Open at the public address")}
      </a>
    </>
  );
}

interface NewLinkProps {
  item: Item;
  /** The addresses of the home, if it has answered. */
  reach?: Links;
  photos?: Item[];
  onCreated?: () => void;
}

/** Photos become an album when their link is created. */
function NewLink({ item, reach, photos, onCreated }: NewLinkProps) {
  const [changeId] = useState(randomChangeId);
  const [link, setLink] = useState<Link>();
  const [hides, setHides] = useState<boolean | undefined>(mayHoldPhotos(item) || undefined);
  const growth = growthOf(photos ? { ...item, collection: "playlist" } : item);
  const create = async (days: string) => {
    const wish = { name: item.title, items: photos?.map(({ id }) => id) };
    const album =
      photos && (await postOnce<Item>(`${homePath(item.home)}/playlists`, wish, changeId));
    const body = {
      item: (album ?? item).id,
      expiresInS: days ? Number(days) * 86_400 : undefined,
      originals: hides === undefined ? undefined : !hides,
    };
    setLink(await send<Link>("POST", `${homePath(item.home)}/links`, body));
    onCreated?.();
    revision.value += 1;
  };
  return (
    <Dialog title={t("Share a link")}>
      {reach && !link && <ReachWarning reach={reach} item={item} />}
      <p>
        {t("Anybody who has the link can play and download “{title}”, without an account.", {
          title: item.title,
        })}{" "}
        {growth}
      </p>
      {photos && (
        <p class="about">{t("The selected photos are kept as an album, under Photos › Albums.")}</p>
      )}
      {link ? (
        <LinkDetails link={link} />
      ) : (
        <Form submit={t("Create link")} onSubmit={(read) => create(read("days"))}>
          <Select label={t("Expires")} name="days" options={lifetimes} />
          {hides !== undefined && <PlaceChoice hides={hides} onChange={setHides} />}
        </Form>
      )}
    </Dialog>
  );
}

export async function shareLink(item: Item): Promise<void> {
  const reach = await fetchLinks(item.home).catch(() => undefined);
  void openDialog(() => <NewLink item={item} reach={reach} />);
}

/** Names photos by their first and last day. */
function nameOfPhotos(photos: Item[]): string {
  const days = photos.map(dayOf).filter(Boolean);
  return [...new Set([days[0], days.pop()])].join(" – ") || t("Photos");
}

export async function sharePhotos(chosen: Item[]): Promise<boolean> {
  const photos = byTime(chosen.filter(({ missing }) => !missing));
  const [first, second] = photos;
  if (!first) return false;
  const item = second ? { ...first, title: nameOfPhotos(photos) } : first;
  const reach = await fetchLinks(item.home).catch(() => undefined);
  return openTask((done) => (
    <NewLink item={item} reach={reach} photos={second && photos} onCreated={done} />
  ));
}

export function showDetails(item: Item): void {
  const tags = Object.entries(item.tags ?? {});
  const rows = [
    [t("Taken"), takenAt(item)],
    [t("Artist"), item.artist],
    [t("Album"), item.album],
    [t("Genre"), item.genre],
    [t("Year"), !item.takenAt && item.year],
    ...tags.map(([name, text]) => [
      tagLabel(name),
      /^(caption|comment)$/.test(name) ? text : listed(text),
    ]),
    [t("Picture"), item.width && `${item.width} × ${item.height}`],
    [t("Length"), length(item.durationMs)],
    [t("File"), item.fileName],
    [t("Size"), item.size !== undefined && bytes(item.size)],
  ].filter(([, value]) => value);
  void openDialog(() => (
    <Dialog title={t("Details of “{title}”", { title: item.title })}>
      <dl>
        {rows.map(([label, value], at) => (
          <Fragment key={at}>
            <dt>{label}</dt>
            <dd dir="auto">{value}</dd>
          </Fragment>
        ))}
      </dl>
    </Dialog>
  ));
}

export function showCredits(item: Item): void {
  void openDialog(() => (
    <Dialog title={t("Credits of “{title}”", { title: item.title })}>
      <dl class="credits">
        {creditsOf(item).map(({ id, name, roles }) => (
          <Fragment key={name}>
            <dt>{roles}</dt>
            <dd dir="auto">
              {id && mayAskHome() ? <a href={hrefOf({ home: item.home, id })}>{name}</a> : name}
            </dd>
          </Fragment>
        ))}
      </dl>
    </Dialog>
  ));
}

const downloadsMax = 200;

const nameOf = ({ fileName, title }: Item) => fileName ?? title;

function saveFile(file: Item): void {
  saveUrl(nameOf(file), urlOf(file, "media"));
}

/** Browsers drop downloads that start in quick succession. */
async function saveFiles(files: Item[]): Promise<void> {
  for (const file of files) {
    saveFile(file);
    await new Promise((settle) => setTimeout(settle, 300));
  }
}

function Files({ files }: { files: Item[] }) {
  return (
    <ul class="entries">
      {files.map((file, at) => (
        <Entry
          key={at}
          title={nameOf(file)}
          about={file.size === undefined ? "" : bytes(file.size)}
        >
          <a
            class="icon-button"
            href={urlOf(file, "media")}
            download={nameOf(file)}
            aria-label={t("Download {name}", { name: nameOf(file) })}
          >
            <Icon path={mdiDownload} />
          </a>
        </Entry>
      ))}
    </ul>
  );
}

function ShotFiles({ item }: { item: Item }) {
  const { home, otherFileIds = [] } = item;
  const others = useLoad(() => Promise.all(otherFileIds.map((id) => fetchItem(home, id))));
  return (
    <Dialog title={t("Files of this shot")}>
      <Loaded of={others}>
        {(all) => <Files files={[item, ...all].filter((file) => urlOf(file, "media"))} />}
      </Loaded>
    </Dialog>
  );
}

export function showShotFiles(item: Item): void {
  void openDialog(() => <ShotFiles item={item} />);
}

interface DownloadsProps {
  title: string;
  load: () => Promise<Item[]>;
  archive?: string;
  onSave?: () => void;
}

function Downloads({ title, load, archive, onSave }: DownloadsProps) {
  const files = useLoad(load);
  const sizeOf = (all: Item[]) => bytes(all.reduce((sum, { size }) => sum + (size ?? 0), 0));
  const action = (all: Item[]) => {
    const [n, size] = [all.length, sizeOf(all)];
    // A picture that the home has yet to render has no size.
    if (all.some((file) => file.size === undefined))
      return archive ? t("Download all files as ZIP") : t("Download");
    if (!archive)
      return plural(n, "Download {n} file ({size})", "Download {n} files ({size})", { size });
    return n === downloadsMax
      ? t("Download all files as ZIP")
      : plural(n, "Download {n} file as ZIP ({size})", "Download {n} files as ZIP ({size})", {
          size,
        });
  };
  return (
    <Dialog title={t("Download “{title}”", { title })}>
      <Loaded of={files}>
        {(all) => (
          <>
            {all.length === downloadsMax && (
              <p>{t("The first {number} files are listed.", { number: downloadsMax })}</p>
            )}
            <Button
              icon={mdiDownload}
              class="primary"
              disabled={!all.length}
              onClick={() => {
                onSave?.();
                return archive ? saveUrl(`${title}.zip`, archive) : saveFiles(all);
              }}
            >
              {action(all)}
            </Button>
            <Files files={all} />
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

export function download(item: Item): void {
  const load = () =>
    item.parts
      ? Promise.all(item.parts.map(({ id }) => fetchItem(item.home, id)))
      : fetchFiles(childrenOf(item), downloadsMax, (file) => !!urlOf(file, "media"));
  if (item.kind === "container" || item.parts)
    void openDialog(() => (
      <Downloads title={item.title} load={load} archive={urlOf(item, "zip")} />
    ));
  else saveFile(item);
}

export function downloadPhotos(chosen: Item[]): Promise<boolean> {
  const photos = chosen.filter((file) => urlOf(file, "media"));
  return openTask((done) => (
    <Downloads
      title={nameOfPhotos(byTime(photos))}
      load={() => Promise.resolve(photos)}
      onSave={done}
    />
  ));
}

export async function exportM3u({ home, id }: Item): Promise<void> {
  const { name, m3u } = await get<PlaylistExport>(`${homePath(home)}/playlists/${id}/export`);
  saveText(`${name}.m3u8`, "application/vnd.apple.mpegurl", m3u);
}

export { chooseCover, movePhotos, sortAlbum } from "./album_actions";
export { playOn } from "../player/chooser";
export { deletePlaylist, removeEntries, renamePlaylist } from "./playlist_actions";
export { editPlaylist } from "./playlist_dialog";
