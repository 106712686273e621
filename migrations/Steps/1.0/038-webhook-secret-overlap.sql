-- After a secret is replaced, events can also be signed with the old one for a while.
ALTER TABLE webhook ADD COLUMN previous_secret text;
ALTER TABLE webhook ADD COLUMN previous_secret_expires_at bigint;
