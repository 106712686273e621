CREATE TABLE permit_source_reading (
  origin        $key$  NOT NULL PRIMARY KEY,
  current_until bigint NOT NULL,
  unread        text   NOT NULL DEFAULT '{}'
);

INSERT INTO permit_source_reading (origin, current_until)
SELECT complete_origin, read_until FROM permit_source_cursor
WHERE complete_origin IS NOT NULL AND read_until IS NOT NULL;

-- Any other source is known to have answered when its last dossier was saved. A withdrawal by staff does not count.
INSERT INTO permit_source_reading (origin, current_until)
SELECT origin, coalesce(max(CASE WHEN NOT withdrawn THEN saved_at END), min(saved_at)) FROM permit_case
WHERE origin IS NOT NULL AND origin NOT IN (SELECT origin FROM permit_source_reading)
GROUP BY origin;
