-- The value that synced_at had when the epoch of its last update began, or NULL if it had none. The reader's scans
-- up to that time survived, so it cannot send them again.
ALTER TABLE tally_reader ADD COLUMN synced_before_epoch bigint;
