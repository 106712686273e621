-- Both are null for older tokens: these never expire, and their creator is unknown.
ALTER TABLE api_token ADD COLUMN expires_at bigint;
ALTER TABLE api_token ADD COLUMN created_by text;
