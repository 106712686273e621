-- Tickets with the same recipient share an email, and therefore the value of the column mail.
-- recipient: the normalised address, or an empty string if it is invalid.
-- times: the fingerprint of the ticket's times in the latest email. SentTimesConversion fills it for existing rows.
-- sent_times: the same for the last email that reached this address, or NULL if none did.
ALTER TABLE tally_code_mail ADD COLUMN recipient $key$ NOT NULL DEFAULT '';
ALTER TABLE tally_code_mail ADD COLUMN times text;
ALTER TABLE tally_code_mail ADD COLUMN sent_times text;

UPDATE tally_code_mail SET recipient = lower(trim(address)) WHERE state <> 3;

DROP INDEX tally_code_mail_state;
CREATE INDEX tally_code_mail_state ON tally_code_mail (state, campaign, recipient);
CREATE INDEX tally_code_mail_queued ON tally_code_mail (mail) WHERE state = 1;
