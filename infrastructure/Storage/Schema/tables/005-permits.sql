-- Dossiers. record: the dossier and its certificate as JSON, so that it can say more later; the other columns are what is
-- searched, counted and listed without it. Days are counted from 0001-01-01. faults: a JSON array, NULL when there are none.
-- etag: chosen by who writes, so that a row tells whose it is.
CREATE TABLE permit_case (
  key          $key$    NOT NULL PRIMARY KEY,
  version      bigint   NOT NULL,
  etag         bigint   NOT NULL DEFAULT 0,
  saved_at     bigint   NOT NULL,
  next_look    bigint,
  source_id    $key$,
  group_id     $key$    NOT NULL,
  group_label  text     NOT NULL,
  state        smallint NOT NULL,
  initiated_at bigint,
  received_at  bigint,
  processed_at bigint,
  starts       integer,
  ends         integer,
  nationality  text,
  faults       $bytes$,
  record       $bytes$  NOT NULL
);

CREATE INDEX permit_case_look ON permit_case (next_look, key) WHERE next_look IS NOT NULL;
CREATE INDEX permit_case_source ON permit_case (source_id, key) WHERE source_id IS NOT NULL;
CREATE INDEX permit_case_count ON permit_case (group_id, state);
CREATE INDEX permit_case_faulty ON permit_case (key) WHERE faults IS NOT NULL;

-- All that a report asks for, so that a month is read without the dossiers themselves. By time first: what is written at
-- about the same time then lies in the same pages, where one department after the other would touch as many as there are.
CREATE INDEX permit_case_processed ON permit_case (
  processed_at, key, group_id, state, initiated_at, received_at, starts, ends, nationality, group_label
) WHERE processed_at IS NOT NULL;

-- At most one for each code of a dossier.
CREATE TABLE permit_alert (
  key       $key$    NOT NULL,
  code      smallint NOT NULL,
  group_id  $key$    NOT NULL,
  opened_at bigint   NOT NULL,
  closed    boolean  NOT NULL,
  mail      smallint NOT NULL,
  record    $bytes$  NOT NULL,
  PRIMARY KEY (key, code)
);

CREATE INDEX permit_alert_open ON permit_alert (opened_at, key, code, group_id, mail) WHERE NOT closed;
CREATE INDEX permit_alert_closed ON permit_alert (opened_at, key, code, group_id, mail) WHERE closed;

-- What the public may check. ends: NULL of what has no last day.
CREATE TABLE permit (
  key    $key$   NOT NULL PRIMARY KEY,
  number bigint  NOT NULL,
  ends   integer,
  record $bytes$ NOT NULL
);

CREATE INDEX permit_number ON permit (number);
CREATE INDEX permit_ends ON permit (ends) WHERE ends IS NOT NULL;

-- Who checked, in the order in which it was noted, which is nearly that of at.
CREATE TABLE permit_lookup (
  place  $id$,
  at     bigint  NOT NULL,
  number bigint  NOT NULL,
  valid  boolean NOT NULL,
  client text    NOT NULL
);

CREATE INDEX permit_lookup_number ON permit_lookup (number, place);

-- month: its first day.
CREATE TABLE permit_report (
  month       integer NOT NULL,
  group_id    $key$   NOT NULL,
  revision    integer NOT NULL,
  computed_at bigint  NOT NULL,
  mailed_at   bigint,
  report      $bytes$ NOT NULL,
  PRIMARY KEY (month, group_id)
);

CREATE TABLE permit_run (
  id       $uuid$ NOT NULL PRIMARY KEY,
  schedule $key$  NOT NULL,
  started  bigint NOT NULL,
  ended    bigint,
  done     bigint NOT NULL,
  error    text
);

CREATE INDEX permit_run_started ON permit_run (schedule, started);
