-- is_as_imported: the latest decision about the certificate was an import's, so an undo may take it back (ADR 149).
ALTER TABLE tally_certificate ADD COLUMN is_as_imported boolean NOT NULL DEFAULT FALSE;

-- Version 2.1 told that from the revision. It was the first, or the one after that in the journal.
UPDATE tally_certificate SET is_as_imported = TRUE
WHERE campaign IN (SELECT campaign FROM tally_import_journal)
  AND (revision = 1 OR before_import LIKE '%"revision":' || CAST(revision - 1 AS text) || ',%');
