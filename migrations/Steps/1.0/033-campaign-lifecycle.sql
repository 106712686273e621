-- Campaigns that were archived, anonymised or deleted, or that retention is about to anonymise. The row of a deleted
-- campaign stays, so that its slug is never used again.
-- stage: a CampaignStage. anonymise_at: the time that staff have been warned of.
-- log_cursor, change_cursor: the positions up to which tally_event and tally_certificate have been anonymised.
CREATE TABLE tally_campaign_lifecycle (
  campaign        $key$    NOT NULL PRIMARY KEY,
  stage           smallint NOT NULL,
  is_archived     boolean  NOT NULL,
  anonymise_at    bigint,
  postponed_until bigint,
  log_cursor      bigint   NOT NULL DEFAULT 0,
  change_cursor   bigint   NOT NULL DEFAULT 0
);

CREATE INDEX tally_walk_in_campaign ON tally_walk_in (campaign, certificate);
