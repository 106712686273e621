-- Version 2.0.0 left a transferred ticket in its sign-up's booking. Take it out, unless a holder has got it back.
-- A new value of change makes the attendee list and the phones read the ticket again.
UPDATE tally_certificate
SET booking = NULL, booking_reference = NULL, buyer_name = NULL, buyer_email = NULL, revision = revision + 1,
  change = transferred.next_change
FROM (
  SELECT c.certificate AS id,
    (SELECT place FROM log_head WHERE name = 'certificates') + row_number() OVER (ORDER BY c.certificate) AS next_change
  FROM tally_sign_up s JOIN tally_certificate c ON c.campaign = s.campaign AND c.booking = s.booking
  WHERE EXISTS (SELECT 1 FROM tally_replacement r WHERE r.replacement = c.certificate AND r.last_held IS NOT NULL)
    AND NOT EXISTS (
      SELECT 1 FROM tally_replacement r JOIN tally_certificate earlier ON earlier.certificate = r.certificate
      WHERE r.replacement = c.certificate AND r.last_held IS NOT NULL AND earlier.data = c.data)) AS transferred
WHERE certificate = transferred.id;

UPDATE log_head SET place = (SELECT max(change) FROM tally_certificate)
WHERE name = 'certificates' AND place < (SELECT max(change) FROM tally_certificate);
