-- is_from_desk: whether someone with only the desk role typed the name and the address. Emails do not quote that name.
ALTER TABLE tally_certificate ADD COLUMN is_from_desk boolean NOT NULL DEFAULT FALSE;

-- lost_tickets: the certificates of its address that were replaced since it was made, separated by spaces.
ALTER TABLE tally_sign_up ADD COLUMN lost_tickets text NOT NULL DEFAULT '';

-- Anonymisation used to leave the reason for a call-off, and messages that had no recipient.
UPDATE tally_session SET follow_up_text = NULL
WHERE campaign IN (SELECT campaign FROM tally_campaign_lifecycle WHERE stage <> 0);

DELETE FROM tally_message WHERE campaign IN (SELECT campaign FROM tally_campaign_lifecycle WHERE stage <> 0);
