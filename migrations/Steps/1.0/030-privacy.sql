-- Requests to erase a record. Completed rows are kept, so that a restore can apply them again.
-- fingerprint: the SHA-256 of "kind:id". record_id: NULL if the ID is personal and the record is erased.
-- traces: a RecordTraces as JSON, until the copies are erased. attempts: the number of consecutive failures.
-- erased_at: when the record and its copies were gone. completed_at: when their remnants were gone too.
-- version: counts repeated requests. traced_version: the version for which the traces were collected.
CREATE TABLE erasure (
  kind           $key$   NOT NULL,
  fingerprint    $key$   NOT NULL,
  record_id      text,
  traces         text,
  requested_at   bigint  NOT NULL,
  erased_at      bigint,
  completed_at   bigint,
  attempts       integer NOT NULL DEFAULT 0,
  retry_at       bigint,
  version        bigint  NOT NULL DEFAULT 0,
  traced_version bigint  NOT NULL DEFAULT 0,
  PRIMARY KEY (kind, fingerprint)
);

CREATE INDEX erasure_pending ON erasure (requested_at) WHERE completed_at IS NULL;
CREATE INDEX erasure_requested ON erasure (requested_at);

-- The periods that an administrator has chosen. rule: the name of a RetentionRule.
CREATE TABLE retention_period (
  rule $key$   NOT NULL PRIMARY KEY,
  days integer NOT NULL
);

-- The periods in the configuration of each process of a cluster. role: a ProcessRole. periods: JSON, by rule name.
CREATE TABLE retention_setting (
  process     $key$    NOT NULL PRIMARY KEY,
  role        smallint NOT NULL,
  periods     text     NOT NULL,
  reported_at bigint   NOT NULL
);

-- Has one row if the installation is older than its retention periods, and none if it started with them.
CREATE TABLE retention_confirmation (
  id           smallint NOT NULL PRIMARY KEY,
  confirmed_at bigint
);

-- A new database runs all scripts before anything is stored, whereas every used one has at least its first token.
INSERT INTO retention_confirmation (id)
SELECT 1
WHERE EXISTS (SELECT 1 FROM api_token) OR EXISTS (SELECT 1 FROM setting) OR EXISTS (SELECT 1 FROM audit_event);
