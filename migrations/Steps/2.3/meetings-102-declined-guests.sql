-- The number of guests who have said that they cannot come.
ALTER TABLE meeting ADD COLUMN declined_guests integer NOT NULL DEFAULT 0;
