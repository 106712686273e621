-- Each lane of the mail queue gets an index with only its own emails, in sending order. Otherwise, a claim reads every
-- queued email that expires, and sorts those that expire at the same time.
DROP INDEX mail_turns;
CREATE INDEX mail_turns ON mail (mailing, next_attempt_at, id) WHERE state = 1 AND expires_at IS NULL;

DROP INDEX mail_expiring;
CREATE INDEX mail_expiring ON mail (state, expires_at, id) WHERE expires_at IS NOT NULL;
