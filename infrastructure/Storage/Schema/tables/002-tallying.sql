-- The log of scans: a row each.
-- number: 1, 2, 3 … of its certificate; NULL of a code that a page refused by itself.
-- reader_time: the page's clock; clock_offset: how far it was behind; not_before: the reader's last whole synchronisation
-- before it; time: the corrected time, by which the first is found.
-- first, displaced, visit: JSON: the scan that counts as the first, the one whose place this one took, and who is seen with
-- the certificate after this row.
CREATE TABLE tally_event (
  campaign      $key$    NOT NULL,
  id            bigint   NOT NULL,
  certificate   $uuid$   NOT NULL,
  number        integer,
  event_id      $uuid$   NOT NULL UNIQUE,
  type          smallint NOT NULL,
  related_event $uuid$,
  reader        $uuid$   NOT NULL,
  reader_name   text     NOT NULL,
  gate          text,
  offline       boolean  NOT NULL,
  reader_time   bigint   NOT NULL,
  clock_offset  bigint   NOT NULL,
  not_before    bigint,
  received_at   bigint   NOT NULL,
  time          bigint   NOT NULL,
  outcome       smallint NOT NULL,
  first         text,
  displaced     text,
  visit         text,
  -- no index on id alone: PostgreSQL would read all of it for a reader or a campaign without rows
  PRIMARY KEY (campaign, id),
  UNIQUE (certificate, number)
);

-- When readers last handed in all that they had, seconds late: an index of the log by readers cost a tenth of all scans.
CREATE TABLE tally_reader (
  reader    $uuid$ NOT NULL PRIMARY KEY,
  synced_at bigint NOT NULL
);

-- What certificates say. change: the place of its last change; version: when that was signed, in seconds.
CREATE TABLE tally_certificate (
  certificate    $uuid$  NOT NULL PRIMARY KEY,
  campaign       $key$   NOT NULL,
  change         bigint  NOT NULL,
  code           $key$   NOT NULL,
  version        bigint  NOT NULL,
  revoked        boolean NOT NULL,
  validity_start bigint,
  validity_end   bigint,
  data           text    NOT NULL,
  metadata       text    NOT NULL,
  qr_text        text    NOT NULL
);

CREATE UNIQUE INDEX tally_certificate_change ON tally_certificate (campaign, change);
CREATE INDEX tally_certificate_code ON tally_certificate (campaign, code);
