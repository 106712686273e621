-- The columns and answers of the latest imports, as JSON. Headers and cell values appear only as hashes.
ALTER TABLE tally_import ADD COLUMN choices text;

-- The certificate's change when its email was written. A waiting email is written again after a later change.
ALTER TABLE tally_code_mail ADD COLUMN ticket_change bigint;

-- former_times: the last sent_times, which is kept when the address changes.
ALTER TABLE tally_code_mail ADD COLUMN former_times text;

-- A message to the attendees who are inside also reaches those whose ticket is revoked or blocked.
ALTER TABLE tally_message ADD COLUMN is_for_inside boolean NOT NULL DEFAULT false;
