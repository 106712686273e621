-- Exports are sorted by surname, like the list of attendees.
DROP INDEX tally_attendee_export;
CREATE INDEX tally_attendee_export ON tally_attendee (
  campaign, surname_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, gate)
  WHERE first_entry IS NOT NULL;
