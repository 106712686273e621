ALTER TABLE permit_case ADD COLUMN kind $key$;
CREATE INDEX permit_case_kind ON permit_case (kind, saved_at, key) WHERE kind IS NOT NULL;
