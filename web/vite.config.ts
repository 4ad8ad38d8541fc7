import { defineConfig } from "vite";
import { embed } from "./tools/embed";
import { icons } from "./tools/icons";
import { licences } from "./tools/licences";
import { tvPage } from "./tools/tv";
import { catalogues } from "./tools/words";
import { serviceWorker } from "./tools/worker";

// `npm run dev` passes everything that is not the app on to a running home or gateway.
const target = process.env.HEARTH_TO ?? "http://127.0.0.1:24370";
const headers = { Authorization: `Bearer ${process.env.HEARTH_TOKEN ?? ""}`, Origin: target };

export default defineConfig({
  plugins: [
    icons(),
    licences(),
    catalogues(),
    tvPage(),
    serviceWorker(),
    embed(process.env.HEARTH_WEB_SOURCE),
  ],
  build: {
    target: ["es2020", "safari15"],
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 600,
    modulePreload: { polyfill: false },
    // The first load lists all other files, whose names would cost it 700 bytes.
    rolldownOptions: {
      output: { chunkFileNames: "assets/[hash].js", assetFileNames: "assets/[hash][extname]" },
    },
  },
  server: { host: "127.0.0.1", proxy: { "/api/": { target, headers, changeOrigin: true } } },
});
