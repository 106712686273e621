-- The readiness findings that staff have accepted. fingerprint: a FindingFingerprint of the facts at that time.
CREATE TABLE tally_dismissed_finding (
  campaign $key$ NOT NULL,
  finding_id $key$ NOT NULL,
  fingerprint text NOT NULL,
  PRIMARY KEY (campaign, finding_id)
);
