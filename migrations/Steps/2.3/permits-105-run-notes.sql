-- note: why a run that did not fail left its work, or a part of it, undone.
ALTER TABLE permit_run ADD COLUMN note text;
