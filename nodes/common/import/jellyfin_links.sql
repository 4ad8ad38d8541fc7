-- Before Jellyfin 12, a playlist keeps its entries as paths in its JSON. This gives them the form
-- of the later table.

CREATE TEMP TABLE LinkedChildren AS
SELECT list.Id AS ParentId, entry."key" AS SortOrder,
  (SELECT Id FROM BaseItems WHERE Path = entry.value ->> 'Path') AS ChildId
FROM BaseItems AS list, json_each(list.Data, '$.LinkedChildren') AS entry
WHERE list.Type = 'MediaBrowser.Controller.Playlists.Playlist';

CREATE INDEX temp.links_by_parent ON LinkedChildren (ParentId);
