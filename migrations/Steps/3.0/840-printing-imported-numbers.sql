-- The origin of the stored numbers is unknown, so an import asks before it clears one.
ALTER TABLE print_member ADD COLUMN has_imported_numbers boolean NOT NULL DEFAULT FALSE;
