-- Both are null for older tokens: these never expire, and their creator is unknown.
ALTER TABLE api_token ADD COLUMN expires_at bigint;
ALTER TABLE api_token ADD COLUMN created_by text;

-- When the session ends unless its user is active. Null for sessions that an older process opened.
ALTER TABLE console_session ADD COLUMN idle_expires_at bigint;
