// Makes one call with Jellyfin's own SDK: node sdk_app.mjs ADDRESS TOKEN API.OPERATION ARGUMENTS

import { Jellyfin } from "@jellyfin/sdk";
import * as apis from "@jellyfin/sdk/lib/utils/api/index.js";

const [address, token, name, given] = process.argv.slice(2);
const [group, operation] = name.split(".");
const jellyfin = new Jellyfin({
  clientInfo: { name: "Journey", version: "1.0.0" },
  deviceInfo: { name: "Ben's TV", id: "tv" },
});
const api = apis[`get${group}Api`](jellyfin.createApi(address, token));
const { status, data, request } = await api[operation](JSON.parse(given)).catch(
  (error) => error.response ?? Promise.reject(error),
);
console.log(JSON.stringify({ status, data, method: request.method, url: request.res.responseUrl }));
