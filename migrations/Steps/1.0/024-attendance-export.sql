-- The attendance export reads its rows and their order from this index alone.
CREATE INDEX tally_person_export ON tally_person (campaign, name_key, certificate, status, first_entry, gate)
WHERE first_entry IS NOT NULL;
