-- Entry rules and order-independent admission.
-- A scan locks tally_certificate before tally_event. This script uses the same order, to avoid a deadlock.

-- revision: the number of changes. Unlike version, it also rises when the QR code stays the same.
-- past_terms: JSON. The former type, validity, block and revocation, for offline scans that are uploaded late.
ALTER TABLE tally_certificate ADD COLUMN revision bigint NOT NULL DEFAULT 0;
ALTER TABLE tally_certificate ADD COLUMN ticket_type $key$;
ALTER TABLE tally_certificate ADD COLUMN blocked boolean NOT NULL DEFAULT FALSE;
ALTER TABLE tally_certificate ADD COLUMN note text;
ALTER TABLE tally_certificate ADD COLUMN past_terms text;

-- These columns are NULL in rows that version 0.1.0 wrote.
-- zone: the reader's zone. Rows of version 0.1.0 get 'main' when their certificate is migrated.
-- answer: what the door said (ScanAnswer).
-- passage: the row's type if it is an admitted entry or an exit that has not been undone.
-- terms, waived: JSON. What the rules said about an entry, and the refusals that a supervisor overrode.
-- state: JSON. The certificate's check-in state after this row.
-- counts, conflicts: JSON. What this row adds to its zone's counts, and the conflicts that it opens and closes.
ALTER TABLE tally_event ADD COLUMN zone $key$;
ALTER TABLE tally_event ADD COLUMN answer smallint;
ALTER TABLE tally_event ADD COLUMN passage smallint;
ALTER TABLE tally_event ADD COLUMN terms text;
ALTER TABLE tally_event ADD COLUMN waived text;
ALTER TABLE tally_event ADD COLUMN state text;
ALTER TABLE tally_event ADD COLUMN counts text;
ALTER TABLE tally_event ADD COLUMN conflicts text;

-- All three indexes are partial, so a refused scan updates none of them.
CREATE INDEX tally_event_passage ON tally_event (certificate, zone, passage, time, event_id) WHERE passage IS NOT NULL;
CREATE INDEX tally_event_related ON tally_event (related_event, certificate) WHERE related_event IS NOT NULL;
CREATE INDEX tally_event_unmigrated ON tally_event (certificate) WHERE zone IS NULL AND number IS NOT NULL;
