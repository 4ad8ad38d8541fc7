"""Only the household gets tiles from a HEIF file's preview, which may show what an edit covers."""

import json
import pathlib
import unittest
import urllib.request

from cluster import wait_for
from home.backup_site import HomeTest
from library.catalogue.heif_bytes import colour_of, red_photo
from suite import PATIENCE

SIZES = (128, 320)


class LinkPreviewTest(HomeTest):
    def start(self, preview: tuple[int, int]) -> dict:
        (self.music / "Trip").mkdir()
        (self.music / "Trip/Bay.heic").write_bytes(red_photo(self.work, (640, 480), preview))
        self.pc.up("--standalone", "--media", self.music).settle()
        return self.pc.view("photos")[0]

    def own_colour(self, photo: dict, size: int) -> str:
        url = f"{photo['thumbnailUrl']}?size={size}"
        with urllib.request.urlopen(url, timeout=PATIENCE) as answer:
            return colour_of(answer.read())

    def test_a_link_gets_the_whole_picture_although_the_owner_s_tile_is_cached(self) -> None:
        photo = self.start((320, 240))
        self.assertEqual([self.own_colour(photo, size) for size in SIZES], ["blue", "blue"])
        for originals in (False, True):
            wishes = {"item": photo["id"], "originals": originals}
            link = self.pc.call("POST", "links", wishes, 201)["url"]
            shown = json.loads(self.pc.at_public(link.replace("/s/", "/api/v1/shared/"))[2])
            for size in SIZES:
                tile = self.pc.at_public(f"{shown['item']['thumbnailUrl']}?size={size}")[2]
                self.assertEqual(colour_of(tile), "red")

    def test_the_owner_gets_the_whole_picture_if_the_preview_has_another_shape(self) -> None:
        self.assertEqual(self.own_colour(self.start((320, 232)), 320), "red")

    def test_the_tile_that_is_prepared_after_a_scan_is_the_one_that_the_app_asks_for(self) -> None:
        def cached() -> list[pathlib.Path]:
            return list((self.pc.data / "cache").glob("*"))

        photo = self.start((320, 240))
        prepared = cached()
        self.assertTrue(prepared)
        self.assertEqual(self.own_colour(photo, 320), "blue")
        self.assertEqual(cached(), prepared)

    def test_a_home_that_is_killed_goes_on_with_its_tiles(self) -> None:
        cache = self.pc.data / "cache"
        self.own_colour(self.start((320, 240)), 320)  # Tiles now wait for some quiet seconds.
        before = {cache / "index", *cache.iterdir()}
        (self.music / "Trip/Cove.heic").write_bytes(red_photo(self.work, (480, 360), (320, 240)))
        self.pc.rescan(tiles=False)
        wait_for("the list of tiles", (cache / "pending_tiles").exists)
        self.pc.process.kill()
        self.pc.process.wait()
        self.assertEqual(set(cache.iterdir()) - before, {cache / "pending_tiles"})
        self.pc.up("--standalone", "--media", self.music).settle()
        (tile,) = set(cache.iterdir()) - before
        self.assertIn(b"\xff\xd8", tile.read_bytes()[:32])

    def test_an_opened_photo_is_the_whole_picture(self) -> None:
        self.assertEqual(self.own_colour(self.start((480, 360)), 400), "red")


if __name__ == "__main__":
    unittest.main()
