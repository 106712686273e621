-- Lists and exports are sorted by surname. Without this index, SQLite reads a session's attendees from the one that
-- covers the whole event.
CREATE INDEX tally_attendee_session_surname ON tally_attendee (campaign, session_id, surname_key, certificate)
  WHERE session_id IS NOT NULL;
