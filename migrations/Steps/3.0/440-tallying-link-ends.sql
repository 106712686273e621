-- What the end of a scanner's link is computed from.
ALTER TABLE tally_campaign_lifecycle ADD COLUMN archived_at bigint;
ALTER TABLE tally_event ADD COLUMN is_late boolean;
CREATE INDEX tally_certificate_dated ON tally_certificate (campaign, coalesce(validity_end, validity_start))
  WHERE coalesce(validity_end, validity_start) IS NOT NULL AND session_id IS NULL AND NOT revoked;
