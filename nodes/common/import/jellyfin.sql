-- Jellyfin's jellyfin.db, as the views that history.sql reads. A tick is 100 ns.

CREATE TEMP VIEW old_users AS SELECT Id AS id, InternalId AS place, Username AS name FROM Users;

-- A file is in the folder of its series or album, or in that of a season or disc. Specials go last.
CREATE TEMP TABLE first_files (folder PRIMARY KEY, file, place);
INSERT INTO first_files
WITH files AS (SELECT ParentId AS folder, Id, (ParentIndexNumber IS 0) || Path AS place
               FROM BaseItems WHERE MediaType IN ('Audio', 'Video') AND Path <> '')
SELECT folder, Id, min(place) FROM (
  SELECT * FROM files UNION ALL
  SELECT (SELECT ParentId FROM BaseItems WHERE Id = folder), Id, place FROM files)
GROUP BY folder;

-- The plus takes the column's type from the id, which would keep SQLite from using the key.
CREATE TEMP VIEW old_items AS
SELECT Id AS id,
  CASE MediaType WHEN 'Video' THEN 'video' WHEN 'Audio' THEN 'audio' WHEN 'Photo' THEN 'image' END
    AS kind,
  CASE WHEN Type GLOB '*.Series' THEN 'series' WHEN Type GLOB '*.MusicArtist' THEN 'artist'
       WHEN Type GLOB '*.MusicAlbum' THEN 'album' END AS collection,
  Path AS path, Size AS size, RunTimeTicks / 10000 AS duration, Name AS title,
  ProductionYear AS year,
  iif(Type GLOB '*.MusicAlbum', substr(AlbumArtists, 1, instr(AlbumArtists || '|', '|') - 1),
      substr(Artists, 1, instr(Artists || '|', '|') - 1)) AS artist,
  Album AS album, iif(Type GLOB '*.Episode', SeriesName, NULL) AS series,
  ParentIndexNumber AS disc, IndexNumber AS track,
  iif(Type GLOB '*.Series' OR Type GLOB '*.MusicAlbum',
      (SELECT file FROM first_files WHERE folder = +item.Id), NULL) AS child
FROM BaseItems AS item WHERE Type <> 'MediaBrowser.Controller.Playlists.Playlist';

-- An item has a row for each key that it ever had. Every change writes the one of its own id, which
-- a migrated item may lack. PlayCount counts starts, so only Played means watched.
CREATE TEMP VIEW old_marks AS
SELECT UserId AS user, ItemId AS item, iif(Played, max(PlayCount, 1), 0) AS plays,
  PlaybackPositionTicks / 10000 AS position, datetime(LastPlayedDate) AS played_at,
  Rating AS rating, IsFavorite AS favourite
FROM (SELECT *, row_number() OVER (
        PARTITION BY UserId, ItemId
        ORDER BY CustomDataKey = lower(ItemId) DESC, LastPlayedDate DESC) AS age FROM UserData)
WHERE age = 1;

-- Up to 10.8, the first share names the owner. A playlist without an owner is everybody's. Hearth
-- reads playlist files by itself.
CREATE TEMP TABLE old_playlists AS
SELECT list.Id AS id, Users.Id AS user, Name AS name, NULL AS comment
FROM (SELECT *, coalesce(nullif(Data ->> 'OwnerUserId', printf('%032d', 0)),
                         Data ->> '$.Shares[0].UserId') AS owner
      FROM BaseItems WHERE Type = 'MediaBrowser.Controller.Playlists.Playlist') AS list
JOIN Users ON owner IS NULL OR lower(replace(Users.Id, '-', '')) = lower(replace(owner, '-', ''))
WHERE NOT (Path LIKE '%.m3u' OR Path LIKE '%.m3u8' OR Path LIKE '%.pls');

CREATE TEMP VIEW old_entries AS
SELECT ParentId AS playlist, SortOrder AS place, ChildId AS item FROM LinkedChildren;
