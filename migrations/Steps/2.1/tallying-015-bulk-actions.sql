-- A staff action on many tickets. command: a BulkCommand as JSON. dismissed: staff have seen the result.
CREATE TABLE tally_bulk_action (
  id           $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  command      text    NOT NULL,
  requested_at bigint  NOT NULL,
  finished_at  bigint,
  dismissed    boolean NOT NULL DEFAULT FALSE
);

CREATE INDEX tally_bulk_action_campaign ON tally_bulk_action (campaign, requested_at);

-- The tickets of one step of an action. items: a JSON array of BulkItem. total, pending: their counts.
CREATE TABLE tally_bulk_batch (
  number    $id$,
  campaign  $key$   NOT NULL,
  action_id $uuid$  NOT NULL,
  total     integer NOT NULL,
  pending   integer NOT NULL,
  items     text    NOT NULL
);

CREATE INDEX tally_bulk_batch_action ON tally_bulk_batch (action_id, number, pending, total);
