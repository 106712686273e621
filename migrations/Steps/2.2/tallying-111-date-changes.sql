-- A row with a former session is a date change that is under way. It takes places in its session_id until its tickets
-- are there, and is then deleted. former_tickets: the UUIDs of their certificates, separated by spaces.
ALTER TABLE tally_sign_up ADD COLUMN former_session_id $uuid$;
ALTER TABLE tally_sign_up ADD COLUMN former_tickets text NOT NULL DEFAULT '';
