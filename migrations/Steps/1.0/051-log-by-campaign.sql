-- On PostgreSQL, each campaign gets its own counter, 'log:' and its slug, once no silo of version 0.1.0 is left (ADR 69).
-- final_place: set in the row 'log' from then on. The constraint then rejects the scans of such a silo, whose positions
-- other readers' cursors may already have passed.
ALTER TABLE log_head ADD COLUMN final_place bigint
  CONSTRAINT upgrade_this_silo_to_store_scans CHECK (final_place IS NULL OR place = final_place);

-- The position up to which a campaign's scans are queued for a webhook. webhook.tally_cursor is a lower bound for all
-- campaigns, so existing webhooks continue from there and need no rows.
CREATE TABLE webhook_cursor (
  hook     $key$  NOT NULL,
  campaign $key$  NOT NULL,
  place    bigint NOT NULL,
  PRIMARY KEY (hook, campaign)
);
