ALTER TABLE permit_report ADD COLUMN notified_at bigint;
ALTER TABLE permit_report ADD COLUMN notified_revision integer;
UPDATE permit_report SET notified_at = mailed_at, notified_revision = revision WHERE mailed_at IS NOT NULL;
