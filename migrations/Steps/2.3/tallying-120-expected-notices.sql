-- call_off_id: for sessions that were called off together, the ID of the first of them. They share one notice.
-- notifies_not_chosen: whether the notice of the last change is also for the tickets whose scope no one chose.
ALTER TABLE tally_session ADD COLUMN call_off_id $uuid$;
ALTER TABLE tally_session ADD COLUMN notifies_not_chosen boolean NOT NULL DEFAULT FALSE;
CREATE INDEX tally_session_call_off ON tally_session (call_off_id) WHERE call_off_id IS NOT NULL;

-- notice_session_id: the session of the ticket or the party when a notice was requested, or NULL for the message's.
-- is_expected: whether the ticket has no session, and gets the notice because its holder is expected.
ALTER TABLE tally_outbox ADD COLUMN notice_session_id $uuid$;
ALTER TABLE tally_outbox ADD COLUMN is_expected boolean NOT NULL DEFAULT FALSE;
