-- The list of permits for staff. Unlike the table permit, it includes expired permits and samples.
-- permit_number, search_text: NULL unless the dossier grants a permit. search_text starts with the normalised surname.
-- import_id, imported_at: the spreadsheet import that supplied the current values, or NULL.
-- reference_key: the normalised reference under which the public check also finds the permit, or NULL.
ALTER TABLE permit_case ADD COLUMN permit_number bigint;
ALTER TABLE permit_case ADD COLUMN search_text $key$;
ALTER TABLE permit_case ADD COLUMN withdrawn boolean NOT NULL DEFAULT FALSE;
ALTER TABLE permit_case ADD COLUMN import_id $key$;
ALTER TABLE permit_case ADD COLUMN imported_at bigint;
ALTER TABLE permit_case ADD COLUMN reference_key $key$;

-- A covering index, so that a search does not read the records.
CREATE INDEX permit_case_list ON permit_case (saved_at, key, search_text, withdrawn, starts, ends)
  WHERE search_text IS NOT NULL;
CREATE INDEX permit_case_number ON permit_case (permit_number) WHERE permit_number IS NOT NULL;
CREATE INDEX permit_case_reference ON permit_case (reference_key) WHERE reference_key IS NOT NULL;
CREATE INDEX permit_case_import ON permit_case (import_id, key, imported_at) WHERE import_id IS NOT NULL;

-- SQL cannot normalise names. Make the accepted dossiers due instead: their evaluation writes the new columns.
UPDATE permit_case SET next_look = saved_at WHERE state = 3 AND next_look IS NULL;
