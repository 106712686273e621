CREATE TABLE history_entry (
  number  $id$,
  record  $key$  NOT NULL,
  id      $uuid$ NOT NULL,
  at      bigint NOT NULL,
  kind    text   NOT NULL,
  actor   text   NOT NULL,
  part    integer,
  details text,
  reason  text,
  UNIQUE (record, id)
);
