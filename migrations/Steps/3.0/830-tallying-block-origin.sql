-- blocked_by: a BlockOrigin. Nothing shows what set an existing block, so its origin stays unknown.
ALTER TABLE tally_certificate ADD COLUMN blocked_by integer NOT NULL DEFAULT 0;
