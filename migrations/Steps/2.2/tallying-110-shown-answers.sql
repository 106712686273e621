-- disclosed: JSON. The questions whose answers the desk and scanners may show, while the event shows that detail.
-- answered_for: the number of people on the form. It is NULL in rows of version 2.1, which have only their places.
-- unpublished_change: identifies a change of the answers that has yet to reach the scanners' feed, or is NULL.
ALTER TABLE tally_sign_up ADD COLUMN disclosed text NOT NULL DEFAULT '[]';
ALTER TABLE tally_sign_up ADD COLUMN answered_for integer;
ALTER TABLE tally_sign_up ADD COLUMN unpublished_change $uuid$;

CREATE INDEX tally_sign_up_unpublished ON tally_sign_up (campaign) WHERE unpublished_change IS NOT NULL;
