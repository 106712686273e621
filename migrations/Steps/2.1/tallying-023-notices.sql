-- A notice is a message that the schedule causes. notice: a ScheduleNoticeKind, or NULL for a message from staff.
-- session_id, revision: the session that it is about, or NULL for the whole event, and that session's revision.
-- expires_at: the time from which it is no longer sent, or NULL.
ALTER TABLE tally_message ADD COLUMN notice smallint;
ALTER TABLE tally_message ADD COLUMN session_id $uuid$;
ALTER TABLE tally_message ADD COLUMN revision integer;
ALTER TABLE tally_message ADD COLUMN expires_at bigint;
