-- The next synchronisation reads all dossiers, to learn their first submissions and to find the test dossiers.
UPDATE permit_source_cursor SET changes = NULL, pending_deletions = NULL, deletions = NULL;
