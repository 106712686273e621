ALTER TABLE tally_event ADD COLUMN actor text;

-- A cancellation by the attendee is the only change whose author is known. Its row is the ticket's last of type 6.
UPDATE tally_event SET actor = '{"kind":4}'
WHERE (certificate, number) IN (
  SELECT e.certificate, max(e.number) FROM tally_certificate c JOIN tally_event e ON e.certificate = c.certificate
  WHERE c.is_self_cancelled AND e.type = 6 GROUP BY e.certificate
);
