-- pass: JSON. The certificate's top-ups, renewals and period.
-- extra_entries: the sum of the top-ups, for readers and for retention.
ALTER TABLE tally_certificate ADD COLUMN pass text;
ALTER TABLE tally_certificate ADD COLUMN extra_entries integer NOT NULL DEFAULT 0;
