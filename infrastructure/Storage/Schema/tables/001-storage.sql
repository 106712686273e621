-- One set of tables for both databases. What they call differently: $id$ is a number that the database gives, $key$ a text
-- that is looked up by its bytes, whatever the database's collation, $uuid$ and $bytes$ what they say.
-- Times are ticks of 100 ns since the Unix epoch.

-- The last place that was given out, and the one before that write: microseconds since 1970, always rising. Whoever writes
-- locks the row until the commit, so that places rise in the order of the commits.
CREATE TABLE log_head (
  name     $key$  NOT NULL PRIMARY KEY,
  place    bigint NOT NULL,
  previous bigint NOT NULL
);

INSERT INTO log_head VALUES ('log', 0, 0), ('certificates', 0, 0), ('audit', 0, 0);

-- Who did what that concerns security, or tried. who: a token's name and id, or what else told him apart; address: where he came from.
CREATE TABLE audit_event (
  id      bigint NOT NULL PRIMARY KEY,
  who     text   NOT NULL,
  address text   NOT NULL,
  what    text   NOT NULL,
  about   text   NOT NULL,
  outcome text   NOT NULL
);

-- scopes: separated by blanks.
CREATE TABLE api_token (
  id         $key$   NOT NULL PRIMARY KEY,
  name       text    NOT NULL,
  scopes     text    NOT NULL,
  hash       $bytes$ NOT NULL UNIQUE,
  created_at bigint  NOT NULL,
  revoked_at bigint
);

CREATE TABLE mail (
  id              $key$    NOT NULL PRIMARY KEY,
  state           smallint NOT NULL,
  tries           integer  NOT NULL,
  next_attempt_at bigint   NOT NULL,
  last_error      text,
  payload         $bytes$  NOT NULL
);

CREATE INDEX mail_queued ON mail (next_attempt_at) WHERE state = 1;
CREATE INDEX mail_done ON mail (next_attempt_at) WHERE state <> 1;

CREATE TABLE setting (
  name  $key$   NOT NULL PRIMARY KEY,
  value $bytes$ NOT NULL
);

-- Written and emptied to see whether there is room.
CREATE TABLE probe (content $bytes$ NOT NULL);
