-- When revision last rose. The status page reports ticket emails as stalled if none has changed for a while.
ALTER TABLE tally_letter ADD COLUMN revised_at bigint NOT NULL DEFAULT 0;
