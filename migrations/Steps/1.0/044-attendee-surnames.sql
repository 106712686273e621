-- surname_key: sorts the attendee list by surname. An attendee who is already listed sorts by the whole name until the
-- next change or scan, so that no campaign has to be indexed again.
ALTER TABLE tally_attendee ADD COLUMN surname_key $key$ NOT NULL DEFAULT '';
UPDATE tally_attendee SET surname_key = name_key;

-- Like tally_attendee_name, this index has every column that searches and filters read.
CREATE INDEX tally_attendee_surname ON tally_attendee (
  campaign, surname_key, certificate, revoked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);
