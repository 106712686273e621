-- A small import looks up the tickets without a session too.
DROP INDEX tally_certificate_identity;
CREATE INDEX tally_certificate_identity
  ON tally_certificate (campaign, (CAST(import_baseline AS $json$) ->> 'identity'))
  WHERE import_baseline IS NOT NULL;
DROP INDEX tally_attendee_reference;
CREATE INDEX tally_attendee_reference ON tally_attendee (campaign, ltrim(reference, '0')) WHERE reference IS NOT NULL;
