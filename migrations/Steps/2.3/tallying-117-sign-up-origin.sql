-- is_from_sign_up: the certificate's booking came from a sign-up. An erasure can remove both, so this is set before a
-- certificate is replaced and before its sign-up is erased. Until then, the sign-up itself shows the origin.
ALTER TABLE tally_certificate ADD COLUMN is_from_sign_up boolean NOT NULL DEFAULT FALSE;

UPDATE tally_certificate SET is_from_sign_up = TRUE
WHERE revoked AND booking IS NOT NULL AND EXISTS (
  SELECT 1 FROM tally_sign_up s WHERE s.campaign = tally_certificate.campaign AND s.booking = tally_certificate.booking);
