-- A form now has one row for each session that it asks for. session_id is NULL in an event without sessions.
ALTER TABLE tally_sign_up ADD COLUMN session_id $uuid$;
CREATE INDEX tally_sign_up_session ON tally_sign_up (session_id, state, queue_number) WHERE session_id IS NOT NULL;
