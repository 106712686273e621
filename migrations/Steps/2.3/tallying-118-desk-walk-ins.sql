-- Whether the desk issued the ticket for the session that was running. Those of readers are in tally_walk_in.
ALTER TABLE tally_certificate ADD COLUMN is_desk_walk_in boolean NOT NULL DEFAULT FALSE;
