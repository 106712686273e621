-- A small import finds the tickets of past sessions by these keys. It reads the tickets without a session anyway, so
-- they are left out. Queries must repeat the expressions: see ImportTicketStore.
CREATE INDEX tally_certificate_identity
  ON tally_certificate (campaign, (CAST(import_baseline AS $json$) ->> 'identity'))
  WHERE session_id IS NOT NULL AND import_baseline IS NOT NULL;
CREATE INDEX tally_attendee_reference ON tally_attendee (campaign, ltrim(reference, '0'))
  WHERE session_id IS NOT NULL AND reference IS NOT NULL;

-- With these further columns, the tickets of sessions and the addresses of an event are counted from an index alone.
DROP INDEX tally_certificate_session;
CREATE INDEX tally_certificate_session ON tally_certificate (session_id, revoked, ticket_type)
  WHERE session_id IS NOT NULL;

-- The conditions keep SQLite from choosing these two for a whole campaign, whose rows it would read in random order.
DROP INDEX tally_certificate_recipient;
CREATE INDEX tally_certificate_recipient
  ON tally_certificate (campaign, lower(substr(coalesce(holder_email, buyer_email), 1, 254)), revoked, blocked, erased)
  WHERE lower(substr(coalesce(holder_email, buyer_email), 1, 254)) IS NOT NULL;
CREATE INDEX tally_certificate_no_recipient ON tally_certificate (campaign, revoked, blocked, erased)
  WHERE lower(substr(coalesce(holder_email, buyer_email), 1, 254)) IS NULL;
