-- The library.db of Jellyfin up to 10.10, under the names that jellyfin.db has had since.
-- The users are in jellyfin.db already.

CREATE TEMP VIEW BaseItems AS
SELECT guid AS Id, type AS Type, CAST(data AS TEXT) AS Data, ParentId, Path, Name,
  MediaType, Size, RunTimeTicks, ProductionYear, Artists, AlbumArtists, Album, SeriesName,
  ParentIndexNumber, IndexNumber
FROM TypedBaseItems;

CREATE TEMP VIEW UserData AS
SELECT guid AS ItemId, Users.Id AS UserId, "key" AS CustomDataKey, played, playCount,
  playbackPositionTicks, lastPlayedDate, rating, isFavorite
FROM UserDatas JOIN TypedBaseItems ON UserDataKey = "key"
JOIN Users ON InternalId = UserDatas.userId;
