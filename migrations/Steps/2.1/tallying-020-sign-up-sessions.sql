-- A form now has one row for each session that it asks for. session_id is NULL in an event without sessions.
ALTER TABLE tally_sign_up ADD COLUMN session_id $uuid$;
CREATE INDEX tally_sign_up_session ON tally_sign_up (session_id, state, queue_number) WHERE session_id IS NOT NULL;

-- form_id: the ID of the form's first row, or NULL in that row itself.
ALTER TABLE tally_sign_up ADD COLUMN form_id $uuid$;
CREATE INDEX tally_sign_up_form ON tally_sign_up (form_id) WHERE form_id IS NOT NULL;

-- names: the names for the places, one on each line. Further places are nameless. It is emptied once the tickets have
-- the names, so that erasing a companion's ticket leaves no copy.
ALTER TABLE tally_sign_up ADD COLUMN names text NOT NULL DEFAULT '';
UPDATE tally_sign_up SET names = name WHERE state < 5;

-- Finds the tickets of an address. Queries must repeat the expression: see HolderStore.RecipientKeySql.
CREATE INDEX tally_certificate_recipient
  ON tally_certificate (campaign, lower(substr(coalesce(holder_email, buyer_email), 1, 254)));
