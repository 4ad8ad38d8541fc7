-- Plex's com.plexapp.plugins.library.db, as the views that history.sql reads.
-- metadata_type: 1 film, 2 series, 4 episode, 8 artist, 9 album, 10 song, 13 photo, 15 playlist.

CREATE TEMP VIEW old_users AS
SELECT id, id AS place, (SELECT name FROM accounts WHERE accounts.id = used.id) AS name
FROM (SELECT account_id AS id FROM metadata_item_settings
      UNION SELECT account_id FROM metadata_item_accounts) AS used;

-- Hearth shares marks among a film's versions and parts, so the first part of one version will do.
-- A proxy is a copy that Plex has converted.
CREATE TEMP VIEW old_items AS
SELECT item.id,
  CASE WHEN item.metadata_type IN (1, 4) THEN 'video' WHEN item.metadata_type = 10 THEN 'audio'
       WHEN item.metadata_type = 13 THEN 'image' END AS kind,
  CASE item.metadata_type WHEN 2 THEN 'series' WHEN 8 THEN 'artist' WHEN 9 THEN 'album' END
    AS collection,
  part.file AS path, part.size, part.duration, item.title, item.year,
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
LEFT JOIN media_parts AS part ON part.id = (
  SELECT media_parts.id FROM media_items CROSS JOIN media_parts ON media_item_id = media_items.id
  WHERE metadata_item_id = item.id AND file <> ''
  ORDER BY media_parts.deleted_at NOT NULL, ifnull(proxy_type, 0), media_items.id,
           media_parts."index", media_parts.id);

-- Plex has no favourites. Older versions wrote times as text.
CREATE TEMP VIEW old_marks AS
SELECT account_id AS user, item.id AS item, view_count AS plays, view_offset AS position,
  datetime(last_viewed_at, 'auto') AS played_at, setting.rating, 0 AS favourite
FROM metadata_item_settings AS setting JOIN metadata_items AS item USING (guid);

CREATE TEMP VIEW old_playlists AS
SELECT item.id, account_id AS user, title AS name, summary AS comment
FROM metadata_item_accounts JOIN metadata_items AS item ON item.id = metadata_item_id
WHERE metadata_type = 15;

-- A smart playlist has one generator, with a query in place of an item.
CREATE TEMP VIEW old_entries AS
SELECT playlist_id AS playlist, "order" AS place, metadata_item_id AS item
FROM play_queue_generators;
