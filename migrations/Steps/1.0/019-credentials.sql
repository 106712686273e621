-- A session lookup locks console_session before api_token. This script uses the same order, to avoid a deadlock.

-- When the session ends unless its user is active. Null for sessions that an older process opened.
ALTER TABLE console_session ADD COLUMN idle_expires_at bigint;

-- For sessions opened by OpenID Connect: the ID token and its claims sid and auth_time (seconds, provider's clock).
ALTER TABLE console_session ADD COLUMN id_token text;
ALTER TABLE console_session ADD COLUMN provider_sid text;
ALTER TABLE console_session ADD COLUMN auth_time bigint;

-- Both are null for older tokens: these never expire, and their creator is unknown.
ALTER TABLE api_token ADD COLUMN expires_at bigint;
ALTER TABLE api_token ADD COLUMN created_by text;

-- Logins at the provider that have already been used here. A row outlives its session, so that none is used twice.
CREATE TABLE used_login (
  subject    $key$  NOT NULL,
  auth_time  bigint NOT NULL,
  expires_at bigint NOT NULL,
  PRIMARY KEY (subject, auth_time)
);
