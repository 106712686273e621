-- The sign-ups of 2.0 and 2.1 recorded only their places. SQLite cannot make a column NOT NULL, so it is replaced.
ALTER TABLE tally_sign_up RENAME COLUMN answered_for TO former_answered_for;
ALTER TABLE tally_sign_up ADD COLUMN answered_for integer NOT NULL DEFAULT 1;
UPDATE tally_sign_up SET answered_for = coalesce(former_answered_for, places)
WHERE coalesce(former_answered_for, places) <> 1;
ALTER TABLE tally_sign_up DROP COLUMN former_answered_for;
