-- The server and timeline on which the database was last used (PostgresState.Location). A change starts a new epoch.
ALTER TABLE storage_generation ADD COLUMN location text;
