-- Converts the grain state of version 1.0.0. It runs on SQLite and on PostgreSQL. It must not use the application
-- tables, which SQLite keeps in another file, nor read a SecretGrainState, which may be encrypted.

-- Version 1.0.0 read these counts only for a campaign without newer ones.
DELETE FROM grain_state
WHERE grain_type = 'campaign-counts'
  AND key IN (SELECT key FROM grain_state WHERE grain_type = 'campaign-zone-counts');
