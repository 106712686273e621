-- mailing: the mailing that the email is part of, or an empty string if a person is waiting for it.
-- faults: how often the mail server refused the email without clearly blaming it.
-- held_since: when a fault of the installation first held the email back. Its retention period starts then.
-- is_held: whether the email is waiting after such a fault, so that resuming may make it due.
ALTER TABLE mail ADD COLUMN mailing $key$ NOT NULL DEFAULT '';
ALTER TABLE mail ADD COLUMN faults integer NOT NULL DEFAULT 0;
ALTER TABLE mail ADD COLUMN held_since bigint;
ALTER TABLE mail ADD COLUMN is_held boolean NOT NULL DEFAULT FALSE;

UPDATE mail SET mailing = 'before-upgrade' WHERE state = 1;

CREATE INDEX mail_turns ON mail (mailing, next_attempt_at, id) WHERE state = 1;
