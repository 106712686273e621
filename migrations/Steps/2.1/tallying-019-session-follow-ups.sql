-- What remains to be done for the tickets of a session that was moved or called off.
-- follow_up_at: NULL for nothing, 0 for a first pass, or else when the pass is to be repeated.
-- follow_up_text: what the organiser adds to the email. It is cleared when the work is done.
-- is_notice_due: whether some people may not have been told of the last move.
-- former_starts_at, former_ends_at: the times before that move, which its email names.
ALTER TABLE tally_session ADD COLUMN follow_up_at bigint;
ALTER TABLE tally_session ADD COLUMN follow_up_text text;
ALTER TABLE tally_session ADD COLUMN is_notice_due boolean NOT NULL DEFAULT FALSE;
ALTER TABLE tally_session ADD COLUMN former_starts_at bigint;
ALTER TABLE tally_session ADD COLUMN former_ends_at bigint;
CREATE INDEX tally_session_follow_up ON tally_session (campaign, follow_up_at) WHERE follow_up_at IS NOT NULL;
