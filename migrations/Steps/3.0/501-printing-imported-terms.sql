ALTER TABLE print_import_change ADD COLUMN new_daily_limit integer;
ALTER TABLE print_import_change ADD COLUMN old_group bigint;
ALTER TABLE print_import_change ADD COLUMN new_group bigint;
ALTER TABLE print_import_change ADD COLUMN old_last_day $key$;
ALTER TABLE print_import_change ADD COLUMN new_last_day $key$;
ALTER TABLE print_import_change ADD COLUMN old_as_imported text;
ALTER TABLE print_import_change ADD COLUMN new_as_imported text;

-- An undo now compares the daily limit. A change of a member who stayed left it as it is, or as it was when a later
-- import removed the member.
UPDATE print_import_change SET new_daily_limit = coalesce(
  (SELECT daily_sheets FROM print_limit WHERE print_limit.member = print_import_change.member),
  (SELECT max(removal.old_daily_limit) FROM print_import_change removal
    WHERE removal.member = print_import_change.member AND removal.new_surname IS NULL))
WHERE old_surname IS NOT NULL AND new_surname IS NOT NULL;

UPDATE print_import_change SET old_daily_limit = new_daily_limit WHERE new_daily_limit IS NOT NULL;
