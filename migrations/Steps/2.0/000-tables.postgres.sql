ALTER TABLE tally_replacement ADD COLUMN last_held uuid;
ALTER TABLE print_printer DROP COLUMN mail_code;
