// The account's picture: shown, chosen and removed.

import { get, request, send } from "../requests/client";
import type { Profile } from "../api/types";
import { useLoad } from "../ui/use_load";
import { tell } from "../state/notices";
import { Avatar } from "../ui/avatar";
import { Button } from "../ui/controls";
import { FileButton } from "../ui/file_button";
import type { Household } from "./household";
import { t } from "../words/words";

const fileBytesMax = 50_000_000;
/** The API's limit for a request. */
const uploadBytesMax = 65_536;
const sidePixels = 256;

/** Cuts the middle square out of a picture and scales it down, so that a photo fits a request. */
async function shrink(file: File): Promise<Blob> {
  if (file.size > fileBytesMax)
    throw new Error(t("This file is over 50 MB. Choose a smaller one."));
  const picture = await createImageBitmap(file).catch(() => undefined);
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (picture && context) {
    const side = Math.min(picture.width, picture.height);
    const [left, top] = [(picture.width - side) / 2, (picture.height - side) / 2];
    canvas.width = canvas.height = sidePixels;
    context.fillStyle = "white";
    context.fillRect(0, 0, sidePixels, sidePixels);
    context.imageSmoothingQuality = "high";
    context.drawImage(picture, left, top, side, side, 0, 0, sidePixels, sidePixels);
    picture.close();
    for (const quality of [0.95, 0.7]) {
      const jpeg = await new Promise<Blob | null>((made) =>
        canvas.toBlob(made, "image/jpeg", quality),
      );
      if (jpeg && jpeg.size <= uploadBytesMax) return jpeg;
    }
  }
  throw new Error(t("This is not a picture that can be read. Choose a JPEG, PNG, WebP or GIF."));
}

export function OwnAvatar({ name, manages }: Household["account"]) {
  const profile = useLoad(() => get<Profile>("/account/profile"));
  const id = profile.value?.avatar;
  const upload = async (file: File) => {
    await request("/account/avatar", { method: "PUT", file: await shrink(file) });
    tell(t("The picture is saved."));
    profile.reload();
  };
  const remove = async () => {
    await send("DELETE", "/account/avatar");
    tell(t("The picture is removed."));
    profile.reload();
  };
  return (
    <div class="with-avatar">
      <Avatar name={name} path={id && "/account/avatar"} version={id} isLarge />
      {manages && (
        <>
          <FileButton accept="image/*" onChosen={upload}>
            {id ? t("Change picture") : t("Add a picture")}
          </FileButton>
          {id && <Button onClick={remove}>{t("Remove picture")}</Button>}
        </>
      )}
    </div>
  );
}
