-- The history of the status page.
CREATE TABLE finding_period (
  kind       $key$   NOT NULL,
  started_at bigint  NOT NULL,
  seen_at    bigint  NOT NULL,
  has_ended  boolean NOT NULL,
  subject    text    NOT NULL,
  is_error   boolean NOT NULL,
  message    text    NOT NULL,
  detail     text,
  PRIMARY KEY (kind, started_at)
);
