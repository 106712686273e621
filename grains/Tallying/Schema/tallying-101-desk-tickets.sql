-- is_from_desk: whether someone with only the desk role typed the name and the address. Emails do not quote that name.
ALTER TABLE tally_certificate ADD COLUMN is_from_desk boolean NOT NULL DEFAULT FALSE;
