-- The tables that only a cluster needs. Backups do not include them.

-- One row that identifies the database. See DatabaseRestoreDetector.
-- counter: rises with every start of a process. A lower value than a process has seen means that a backup was restored.
-- location: the server and timeline on which the database was last used. A change starts a new epoch.
-- cluster: the cluster whose silo started last. See ClusterLock.
-- version: the major and minor version of the processes that may use the database, such as 2.1. See PostgresUpgrade.
-- Owner: infrastructure/Storage
CREATE TABLE storage_generation (
  one      boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (one),
  id       uuid    NOT NULL DEFAULT gen_random_uuid(),
  counter  bigint  NOT NULL DEFAULT 1,
  location text,
  cluster  text,
  version  text
);

INSERT INTO storage_generation DEFAULT VALUES;

-- The newest version of a membership table that is kept in Redis, from which silos restore it.
-- Owner: infrastructure/Storage/Postgres
CREATE TABLE membership_copy (
  cluster_id  text    PRIMARY KEY,
  version     integer NOT NULL,
  fields      text    NOT NULL,
  restored_at timestamptz
);
