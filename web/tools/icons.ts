// A Vite plugin that copies each icon into the modules that import it. A bundler keeps a package's
// module whole, so the first load would otherwise carry the icons of every screen.

import { createRequire } from "node:module";
import type { Plugin } from "vite";

const paths = createRequire(import.meta.url)("@mdi/js") as Record<string, string>;

export function icons(): Plugin {
  const copies = (names: string) =>
    (names.match(/\w+/g) ?? []).map((name) => {
      if (!paths[name]) throw new Error(`@mdi/js has no icon ${name}: import icons by their names`);
      return `const ${name} = "${paths[name]}";`;
    });
  return {
    name: "hearth-icons",
    apply: "build",
    // The bare import adds no code, and keeps the package among the licences.
    transform: (code) =>
      code.replace(/^import \{([^}]*)\} from "@mdi\/js";/m, (_, names: string) =>
        [`import "@mdi/js";`, ...copies(names)].join("\n"),
      ),
  };
}
