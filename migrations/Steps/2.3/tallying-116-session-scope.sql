-- scope: a SessionScope. first_version: see CertificateInfo.FirstVersion.
-- withdrawn_at: when the ticket was revoked or blocked. NULL if it is valid, or if version 2.2 withdrew it.
ALTER TABLE tally_certificate ADD COLUMN scope integer NOT NULL DEFAULT 0;
ALTER TABLE tally_certificate ADD COLUMN first_version bigint;
ALTER TABLE tally_certificate ADD COLUMN withdrawn_at bigint;

-- The tickets for every session hold places, and are told of changes.
CREATE INDEX tally_certificate_every_session ON tally_certificate (campaign) WHERE scope = 1;
