-- Whose address an existing row has was not recorded, so it is not exported as the attendee's.
ALTER TABLE tally_lost_ticket ADD COLUMN is_buyers_email boolean NOT NULL DEFAULT TRUE;
