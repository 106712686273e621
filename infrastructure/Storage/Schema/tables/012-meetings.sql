-- The list of meetings; their grains hold the rest. number: names it in the console, since its id lets people in.
CREATE TABLE meeting (
  number     $id$,
  id         $key$  NOT NULL UNIQUE,
  slug       text   NOT NULL,
  name       text   NOT NULL,
  search_key $key$  NOT NULL,
  created    bigint NOT NULL,
  starts     bigint,
  closed     bigint
);

CREATE INDEX meeting_created ON meeting (created, number);
CREATE INDEX meeting_starts ON meeting (starts);

-- BigBlueButton servers that were added at run time. pool: the slug whose meetings it shares, or null.
CREATE TABLE bbb_server (
  name     $key$ NOT NULL PRIMARY KEY,
  pool     text,
  settings text  NOT NULL
);
