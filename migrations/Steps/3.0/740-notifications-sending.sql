ALTER TABLE push_message ADD COLUMN topic $key$;
ALTER TABLE push_message ADD COLUMN edited_fingerprint $bytes$;

ALTER TABLE notification ADD COLUMN awaits_outcome boolean NOT NULL DEFAULT false;
CREATE INDEX notification_awaiting ON notification (message, user_id) WHERE awaits_outcome;
