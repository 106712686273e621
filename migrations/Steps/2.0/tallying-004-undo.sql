-- deleted: the ticket should never have existed. Its row stays, revoked and erased, so that its code stays refused.
-- import_id, before_import: the import that changed the ticket, and the TicketBeforeImport as JSON. They are columns of
-- the ticket's row, so that the statement that erases a ticket also erases its old values.
ALTER TABLE tally_certificate ADD COLUMN deleted boolean NOT NULL DEFAULT FALSE;
ALTER TABLE tally_certificate ADD COLUMN import_id $uuid$;
ALTER TABLE tally_certificate ADD COLUMN before_import text;

CREATE INDEX tally_certificate_import ON tally_certificate (import_id) WHERE import_id IS NOT NULL;

-- Each campaign's latest import that changed something. state: an ImportState. settings: ImportedSettings as JSON.
-- resume_key: a keyed hash of the file, until the import has finished.
CREATE TABLE tally_import_journal (
  campaign   $key$    NOT NULL PRIMARY KEY,
  id         $uuid$   NOT NULL,
  started_at bigint   NOT NULL,
  state      smallint NOT NULL,
  settings   text     NOT NULL,
  resume_key text
);

-- certificates: the UUIDs of the tickets that one batch of an import was about to add, as a JSON array.
CREATE TABLE tally_import_batch (
  number       $id$,
  campaign     $key$  NOT NULL,
  import_id    $uuid$ NOT NULL,
  certificates text   NOT NULL
);
