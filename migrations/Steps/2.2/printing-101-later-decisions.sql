-- An undo keeps what has been decided since, even to the same value (ADR 149).
-- is_closed: staff or a program have saved the member's values or limits since.
-- confirmed_by: the first later import that asked for the same again, until that one is undone.
ALTER TABLE print_import_change ADD COLUMN is_closed boolean NOT NULL DEFAULT FALSE;
ALTER TABLE print_import_change ADD COLUMN confirmed_by $uuid$;

CREATE INDEX print_import_change_confirmed ON print_import_change (confirmed_by) WHERE confirmed_by IS NOT NULL;
