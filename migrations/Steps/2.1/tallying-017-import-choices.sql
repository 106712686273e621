-- The platform now stores the choices of all imports. Its scripts sort before this one.
INSERT INTO import_choices (campaign, kind, choices, updated_at)
SELECT campaign, 'attendees', choices, updated_at FROM tally_import WHERE choices IS NOT NULL;

ALTER TABLE tally_import DROP COLUMN choices;
