-- What the staff did with an alert, for the filters of its list. handled is NULL in rows of an earlier version until
-- AlertStore.BackfillAsync has read their records.
ALTER TABLE permit_alert ADD COLUMN handled boolean;
ALTER TABLE permit_alert ADD COLUMN snoozed_until bigint;

CREATE INDEX permit_alert_unfilled ON permit_alert (key) WHERE handled IS NULL;
DROP INDEX permit_alert_open;
CREATE INDEX permit_alert_open ON permit_alert (opened_at, key, code, group_id, mail, handled, snoozed_until, closed) WHERE NOT closed;

-- The processes of a cluster, each written by itself. info and settings are JSON, without secrets.
CREATE TABLE cluster_process (
  name     $key$  NOT NULL PRIMARY KEY,
  seen_at  bigint NOT NULL,
  info     text   NOT NULL,
  settings text   NOT NULL
);
