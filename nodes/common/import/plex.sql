-- Plex's com.plexapp.plugins.library.db, as the views that history.sql reads.
-- metadata_type: 1 film, 2 series, 4 episode, 8 artist, 9 album, 10 song, 13 photo, 15 playlist,
-- 3 season, 12 video in a library of photos.

CREATE TEMP VIEW old_users AS
SELECT id, id AS place, (SELECT name FROM accounts WHERE accounts.id = used.id) AS name
FROM (SELECT account_id AS id FROM metadata_item_settings
      UNION SELECT account_id FROM metadata_item_accounts) AS used;

-- The first part of each version, since Hearth shares marks among a film's versions and parts. Plex
-- also lists a release's sample as a version, which is far shorter. A proxy is a copy that Plex has
-- converted.
CREATE TEMP TABLE old_versions AS
SELECT id, path, size, duration,
  row_number() OVER (PARTITION BY id ORDER BY is_deleted, proxy, version) AS place
FROM (
  SELECT *, max(length) OVER (PARTITION BY id) AS longest FROM (
    SELECT metadata_item_id AS id, media_item_id AS version, file AS path, media_parts.size,
      media_parts.duration, media_parts.deleted_at NOT NULL AS is_deleted,
      ifnull(proxy_type, 0) AS proxy,
      sum(media_parts.duration) OVER (PARTITION BY media_item_id) AS length,
      row_number() OVER (PARTITION BY media_item_id ORDER BY media_parts.deleted_at NOT NULL,
                         media_parts."index", media_parts.id) AS part
    FROM media_items JOIN media_parts ON media_item_id = media_items.id WHERE file <> ''))
WHERE part = 1 AND ifnull(4 * length >= longest, true);

CREATE INDEX temp.versions_by_item ON old_versions (id, place);

CREATE TEMP VIEW old_items AS
SELECT item.id,
  CASE WHEN item.metadata_type IN (1, 4, 12) THEN 'video' WHEN item.metadata_type = 10 THEN 'audio'
       WHEN item.metadata_type = 13 THEN 'image' END AS kind,
  CASE item.metadata_type WHEN 2 THEN 'series' WHEN 8 THEN 'artist' WHEN 9 THEN 'album' END
    AS collection,
  part.path, part.size, part.duration, item.title, item.year,
  CASE item.metadata_type WHEN 10 THEN coalesce(nullif(item.original_title, ''), top.title)
                          WHEN 9 THEN parent.title END AS artist,
  iif(item.metadata_type = 10, parent.title, NULL) AS album,
  iif(item.metadata_type = 4, top.title, NULL) AS series,
  iif(item.metadata_type = 4, parent."index", NULL) AS disc, item."index" AS track,
  CASE item.metadata_type
    WHEN 9 THEN (SELECT min(id) FROM metadata_items WHERE parent_id = item.id)
    WHEN 2 THEN (SELECT episode.id FROM metadata_items AS season
                 CROSS JOIN metadata_items AS episode ON episode.parent_id = season.id
                 WHERE season.parent_id = item.id ORDER BY season."index" = 0, episode.id)
  END AS child
FROM metadata_items AS item
LEFT JOIN metadata_items AS parent ON parent.id = item.parent_id
LEFT JOIN metadata_items AS top ON top.id = parent.parent_id
LEFT JOIN old_versions AS part ON part.id = item.id AND part.place = 1;

-- Plex has no favourites. Older versions wrote times as text. A season's plays are its episodes'.
CREATE TEMP VIEW old_marks AS
SELECT account_id AS user, item.id AS item,
  iif(item.metadata_type IS 3, 0, view_count) AS plays, view_offset AS position,
  datetime(last_viewed_at, 'auto') AS played_at, setting.rating, 0 AS favourite
FROM metadata_item_settings AS setting LEFT JOIN metadata_items AS item USING (guid);

CREATE TEMP VIEW old_playlists AS
SELECT item.id, account_id AS user, title AS name, summary AS comment
FROM metadata_item_accounts JOIN metadata_items AS item ON item.id = metadata_item_id
WHERE metadata_type = 15;

-- A smart playlist has one generator, with a query in place of an item.
CREATE TEMP VIEW old_entries AS
SELECT playlist_id AS playlist, "order" AS place, metadata_item_id AS item
FROM play_queue_generators;
