// Uses a server through the npm package subsonic-api, and prints what it saw as JSON.

import { createHash, webcrypto } from "node:crypto";
import SubsonicAPI from "subsonic-api";

const [url, username, password] = process.argv.slice(2);
const titles = (songs) => songs.map((song) => song.title);

async function allSongs(api) {
  const songs = [];
  for (;;) {
    const page = { query: "", songCount: 4, songOffset: songs.length };
    const { searchResult3 } = await api.search3(page);
    if (searchResult3.song.length === 0) return songs;
    songs.push(...searchResult3.song);
  }
}

async function media(api, config, song) {
  const withRange = (target, options) =>
    fetch(target, { ...options, headers: { ...options?.headers, Range: "bytes=0-3" } });
  const player = new SubsonicAPI({ ...config, post: false, fetch: withRange });
  const part = await player.stream({ id: song.id });
  const file = await (await api.download({ id: song.id })).arrayBuffer();
  const typeOf = async (response) => (await response.blob()).type;
  return {
    range: [part.status, await part.text()],
    download: createHash("sha256").update(Buffer.from(file)).digest("hex"),
    transcode: await typeOf(await api.stream({ id: song.id, format: "mp3", maxBitRate: 96 })),
    cover: await typeOf(await api.getCoverArt({ id: song.coverArt, size: 100 })),
  };
}

async function edit(api, anchor, cliff) {
  await api.star({ id: anchor });
  const { starred2 } = await api.getStarred2();
  await api.unstar({ id: anchor });
  const { id } = (await api.createPlaylist({ name: "npm", songId: [anchor, cliff] })).playlist;
  await api.updatePlaylist({ playlistId: id, songIndexToRemove: [0], songIdToAdd: [anchor] });
  const { playlist } = await api.getPlaylist({ id });
  await api.deletePlaylist({ id });
  await api.savePlayQueue({ id: [anchor, cliff], current: cliff, position: 700 });
  const { playQueue } = await api.getPlayQueue();
  const current = playQueue.entry.find((song) => song.id === playQueue.current);
  return {
    starred: titles(starred2.song),
    playlist: titles(playlist.entry),
    queue: [current.title, playQueue.position],
    missing: (await api.getPlaylist({ id })).error.code,
  };
}

async function session(options) {
  const config = { url, auth: { username, password }, crypto: webcrypto, ...options };
  const api = new SubsonicAPI(config);
  const songs = await allSongs(api);
  const named = (title) => songs.find((song) => song.title === title);
  return {
    server: (await api.ping()).type,
    synced: titles(songs).sort(),
    ...(await media(api, config, named("Anchor"))),
    ...(await edit(api, named("Anchor").id, named("Cliff").id)),
  };
}

console.log(
  JSON.stringify({
    token: await session({}),
    post: await session({ post: true }),
    apiKey: await session({ auth: { apiKey: password } }),
  }),
);
