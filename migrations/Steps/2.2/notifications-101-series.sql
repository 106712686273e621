-- What an extension of a repeated message continues. A row is deleted with the last of the series' dates. A series of
-- version 2.1 has none until staff extend it.
-- rule: the RepeatRule as JSON. expires: whether its dates have the rule's end as their expiry.
-- content: that of a date that was not edited on its own, without times. It is NULL once it has been erased.
CREATE TABLE push_series (
  id      $key$   NOT NULL PRIMARY KEY,
  rule    text    NOT NULL,
  content $bytes$,
  expires boolean NOT NULL
);

-- original_start: the local time in ISO 8601 that the series' rule gave this date, or NULL if the rule came later.
-- own_parts: the MessageParts that were edited for this date alone, and that edits of the series therefore keep.
ALTER TABLE push_message ADD COLUMN original_start $key$;
ALTER TABLE push_message ADD COLUMN own_parts integer NOT NULL DEFAULT 0;

-- Version 2.1 recorded that a date was edited, but not what was, or whether for that date alone.
UPDATE push_message SET own_parts = 256 WHERE series IS NOT NULL AND edited_at IS NOT NULL;
