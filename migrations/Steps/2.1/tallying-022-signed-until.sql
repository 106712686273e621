-- signed_until: the latest end of validity that the ticket has ever had. Scanners need the ticket until then, because
-- an old QR code would otherwise get in offline. It is the highest value if the ticket has ever had no session.
-- first_signed_until: the value at the time of issue. No snapshot can have left the ticket out before then.
ALTER TABLE tally_certificate ADD COLUMN signed_until bigint NOT NULL DEFAULT 9223372036854775807;
ALTER TABLE tally_certificate ADD COLUMN first_signed_until bigint NOT NULL DEFAULT 9223372036854775807;

CREATE INDEX tally_certificate_signed ON tally_certificate (campaign, signed_until, change);
