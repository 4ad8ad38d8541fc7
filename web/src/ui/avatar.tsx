import { useEffect, useState } from "preact/hooks";
import { request } from "../requests/client";
import { t } from "../words/words";

interface AvatarProps {
  name: string;
  /** Where the API has the picture. Without one, or if it cannot be had, the initial shows. */
  path?: string;
  /** The picture is fetched again when this changes. */
  version?: string;
  isLarge?: boolean;
}

export function Avatar({ name, path, version, isLarge }: AvatarProps) {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    let isCurrent = true;
    let made = "";
    const show = async (from: string) => {
      const picture = await (await request(from)).blob();
      if (isCurrent) setUrl((made = URL.createObjectURL(picture)));
    };
    setUrl(undefined);
    if (path) show(path).catch(() => undefined);
    return () => {
      isCurrent = false;
      if (made) URL.revokeObjectURL(made);
    };
  }, [path, version]);
  const style = isLarge ? "avatar large" : "avatar";
  return url ? (
    <img class={style} src={url} alt={t("Picture of {name}", { name })} />
  ) : (
    <span class={style} aria-hidden="true">
      {Array.from(name)[0]?.toUpperCase()}
    </span>
  );
}
