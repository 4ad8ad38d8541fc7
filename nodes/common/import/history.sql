-- Turns the views of one server into members of Hearth's file of personal data. Each column has a
-- member's name, and each value is brought into the range that an import accepts.

-- An episode is named after its series, because its own title, such as "Pilot", would also fit the
-- episodes of another one. Only its path or its size then finds it.
CREATE TEMP VIEW new_items AS
SELECT id, child, collection, iif(collection IS NULL, kind, NULL) AS kind,
  CAST(iif(series NOT NULL, printf('%s S%02dE%02d', series, disc, track), title) AS TEXT) AS title,
  iif(kind = 'audio' OR collection = 'album', CAST(artist AS TEXT), NULL) AS artist,
  iif(kind = 'audio', CAST(album AS TEXT), NULL) AS album,
  iif(kind = 'audio', min(CAST(disc AS INTEGER), 9999), NULL) AS disc,
  iif(kind = 'audio', min(CAST(track AS INTEGER), 9999), NULL) AS track,
  iif(kind = 'video' AND series IS NULL, min(CAST(year AS INTEGER), 9999), NULL) AS year,
  iif(collection IS NULL, CAST(path AS TEXT), NULL) AS path,
  iif(collection IS NULL, min(CAST(size AS INTEGER), 1 << 50), NULL) AS size,
  iif(collection IS NULL, min(CAST(duration AS INTEGER), 1 << 31), NULL) AS durationMs
FROM old_items WHERE iif(collection IS NULL, kind NOT NULL AND path <> '', title <> '');

-- The plays of an album or a series are those of its files. Ratings go from 1 to 10.
CREATE TEMP TABLE new_marks AS
SELECT * FROM (
  SELECT user, new_items.*,
    iif(collection IS NULL, min(CAST(plays AS INTEGER), 1 << 30), 0) AS playCount,
    iif(collection IS NULL, min(CAST(position AS INTEGER), 1 << 31), 0) AS positionMs,
    iif(collection IS NULL AND (plays > 0 OR position > 0) AND played_at >= '1970', played_at, NULL)
      AS playedAt,
    iif(rating > 0, max(1, min(5, CAST(round(rating / 2.0) AS INTEGER))), 0) AS rating,
    favourite > 0 AS favourite
  FROM old_marks CROSS JOIN new_items ON new_items.id = item)
WHERE playCount > 0 OR positionMs > 0 OR rating > 0 OR favourite;

CREATE INDEX temp.marks_by_user ON new_marks (user);

-- Only Plex has several files for one item.
CREATE TEMP TABLE IF NOT EXISTS old_versions (id, path, size, duration, place);

CREATE TEMP VIEW new_versions AS
SELECT id, CAST(path AS TEXT) AS path, min(CAST(size AS INTEGER), 1 << 50) AS size,
  min(CAST(duration AS INTEGER), 1 << 31) AS durationMs
FROM old_versions WHERE place BETWEEN 2 AND 9;

-- The server has forgotten their file, or they are on something that Hearth has no marks for.
CREATE TEMP VIEW unread_marks AS
SELECT user FROM old_marks WHERE (plays > 0 OR position > 0 OR rating > 0 OR favourite > 0)
  AND NOT EXISTS (SELECT 1 FROM new_items WHERE new_items.id = item);
