-- The newest version of a membership table that is kept in Redis, from which silos restore it (ADR 72).
CREATE TABLE membership_copy (
    cluster_id text PRIMARY KEY,
    version integer NOT NULL,
    fields text NOT NULL,
    restored_at timestamptz
);

-- The cluster whose silo started last (ClusterLock).
ALTER TABLE storage_generation ADD COLUMN cluster text;
