-- events: types, separated by blanks. tally_cursor: the place up to which tally_event is queued for it. version: counts the
-- staff's changes. failures: attempts in a row that failed. site: our address, for the link in its mail.
CREATE TABLE webhook (
  id           $key$   NOT NULL PRIMARY KEY,
  name         text    NOT NULL,
  url          text    NOT NULL,
  events       text    NOT NULL,
  email        text    NOT NULL,
  secret       text    NOT NULL,
  site         text    NOT NULL,
  tally_cursor bigint  NOT NULL,
  enabled      boolean NOT NULL DEFAULT TRUE,
  version      integer NOT NULL DEFAULT 0,
  failures     integer NOT NULL DEFAULT 0,
  retry_at     bigint
);

-- One event for one hook. state: 0 waiting, 1 delivered, 2 skipped. answer: of the last attempt, an HTTP status or a word.
CREATE TABLE webhook_delivery (
  place        $id$,
  hook         $key$    NOT NULL,
  id           $key$    NOT NULL,
  type         text     NOT NULL,
  at           bigint   NOT NULL,
  body         text     NOT NULL,
  state        smallint NOT NULL DEFAULT 0,
  attempts     integer  NOT NULL DEFAULT 0,
  attempted_at bigint,
  answer       text
);

CREATE UNIQUE INDEX webhook_delivery_id ON webhook_delivery (hook, id);
CREATE INDEX webhook_delivery_list ON webhook_delivery (hook, at, place);
CREATE INDEX webhook_delivery_waiting ON webhook_delivery (hook, state, at, place) WHERE state = 0;

-- Conferences that were seen running and not yet seen ended. data: JSON, what the event of the end will say.
CREATE TABLE webhook_conference (
  meeting $uuid$ NOT NULL PRIMARY KEY,
  server  text   NOT NULL,
  data    text   NOT NULL
);
