-- series: shared by the dates of a repeated message, which have a row each. Their "created" equals "due", so that they
--   enter the history on their date, and reach the members that a group has then.
-- time_zone: the zone in which the times of such a date were computed.
-- awaits_extension: this is the last date of a long series, and staff have not said that it may end.
-- started: the fan-out of a scheduled message has read the content, which can therefore no longer be edited.
-- valid_to: a copy of the expiry in the content. It is NULL for the messages of version 2.0.
-- expired: the message expired before its fan-out was complete.
ALTER TABLE push_message ADD COLUMN series $key$;
ALTER TABLE push_message ADD COLUMN time_zone text;
ALTER TABLE push_message ADD COLUMN awaits_extension boolean NOT NULL DEFAULT false;
ALTER TABLE push_message ADD COLUMN started boolean NOT NULL DEFAULT false;
ALTER TABLE push_message ADD COLUMN edited_at bigint;
ALTER TABLE push_message ADD COLUMN valid_to bigint;
ALTER TABLE push_message ADD COLUMN expired boolean NOT NULL DEFAULT false;

CREATE INDEX push_message_series ON push_message (series, due) WHERE series IS NOT NULL;
CREATE INDEX push_message_series_due ON push_message (due) WHERE series IS NOT NULL;
