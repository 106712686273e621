-- survived_until: the time up to which the data is known to have survived, or NULL.
-- is_unconfirmed: writes may be lost, and no administrator has confirmed seeing that. Earlier epochs need no
-- confirmation, because they are long past.
-- report: the RestoreReport as JSON, if the command restore began the epoch.
ALTER TABLE storage_epoch ADD COLUMN survived_until bigint;
ALTER TABLE storage_epoch ADD COLUMN is_unconfirmed boolean NOT NULL DEFAULT FALSE;
ALTER TABLE storage_epoch ADD COLUMN report text;
