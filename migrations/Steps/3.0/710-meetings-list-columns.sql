ALTER TABLE meeting ADD COLUMN idempotent_id text NOT NULL DEFAULT '';
ALTER TABLE meeting ADD COLUMN duration integer;
