ALTER TABLE permit_case ADD COLUMN match_keys $key$;
CREATE INDEX permit_case_match ON permit_case (permit_number, match_keys) WHERE match_keys IS NOT NULL;
