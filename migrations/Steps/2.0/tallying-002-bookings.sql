-- A booking is the set of a campaign's certificates that have the same value in the column booking. Each of them has a
-- copy of the reference and the buyer, so that erasing a certificate leaves nothing behind. Missing details are NULL.
ALTER TABLE tally_certificate ADD COLUMN booking $uuid$;
ALTER TABLE tally_certificate ADD COLUMN booking_reference text;
ALTER TABLE tally_certificate ADD COLUMN buyer_name text;
ALTER TABLE tally_certificate ADD COLUMN buyer_email text;

CREATE INDEX tally_certificate_booking ON tally_certificate (campaign, booking) WHERE booking IS NOT NULL;
