// Rates, reads lyrics and uploads old plays through subsonic-api, and prints what it saw as JSON.

import { webcrypto } from "node:crypto";
import SubsonicAPI from "subsonic-api";

const [url, username, password] = process.argv.slice(2);
const api = new SubsonicAPI({ url, auth: { username, password }, crypto: webcrypto });
const find = async (query) => (await api.search3({ query })).searchResult3.song[0].id;
const linesOf = async (id) =>
  (await api.getLyricsBySongId({ id })).lyricsList.structuredLyrics[0].line;

const id = await find("Gigue");
await api.setRating({ id, rating: 4 });
await api.scrobble({ id, time: 1_600_000_000_000 });
await api.scrobble({ id, time: 1_500_000_000_000 });
const { song } = await api.getSong({ id });

console.log(
  JSON.stringify({
    rating: song.userRating,
    plain: (await linesOf(await find("The Prelude"))).map((line) => line.value),
    timed: (await linesOf(id)).map((line) => [line.start, line.value]),
    plays: [song.playCount, song.played],
  }),
);
