-- expires_at: when an email becomes useless, or NULL. Such an email is sent first, and its row is deleted afterwards.
ALTER TABLE mail ADD COLUMN expires_at bigint;

CREATE INDEX mail_expiring ON mail (state, expires_at) WHERE expires_at IS NOT NULL;
