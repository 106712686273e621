-- Whether the row is for a party on the waiting list. The column certificate then has the ID of its sign-up.
ALTER TABLE tally_outbox ADD COLUMN is_sign_up boolean NOT NULL DEFAULT FALSE;
