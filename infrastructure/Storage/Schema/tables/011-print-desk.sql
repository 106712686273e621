-- The uploaded files, for the help desk: a copy of what their grains and the terminals' grains know (PrintFileList).
-- stage: waiting, printed or failed. state, reason, terminal and job are of the newest print. at: when that was asked for, else the upload.
CREATE TABLE print_file (
  id         $uuid$  NOT NULL PRIMARY KEY,
  pin        text    NOT NULL,
  name       text    NOT NULL,
  owner      text,
  search_key $key$   NOT NULL,
  sheets     integer NOT NULL,
  expires_at bigint  NOT NULL,
  at         bigint  NOT NULL,
  stage      $key$   NOT NULL,
  state      integer,
  reason     text,
  terminal   text,
  job        $uuid$
);

CREATE INDEX print_file_at ON print_file (at, id, expires_at);
CREATE INDEX print_file_stage ON print_file (stage, at, id, expires_at);
CREATE INDEX print_fact_file ON print_fact (file);

-- Empty until PrintBackfill has filled it.
ALTER TABLE print_member ADD COLUMN search_key $key$ NOT NULL DEFAULT '';
CREATE INDEX print_member_search ON print_member (search_key, id);

-- A member's own sheets a month, in place of Print:MonthlySheets. Not in print_member, whose rows an import replaces.
CREATE TABLE print_limit (
  member bigint NOT NULL PRIMARY KEY,
  sheets integer
);

-- Sheets that were given or, if negative, taken; they count in the month of at. A refund has the id of its print.
CREATE TABLE print_grant (
  id     $uuid$  NOT NULL,
  member bigint  NOT NULL,
  at     bigint  NOT NULL,
  sheets integer NOT NULL,
  PRIMARY KEY (member, id)
);
