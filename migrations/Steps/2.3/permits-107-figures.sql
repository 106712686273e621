-- The figures that cannot be computed from the rows that are stored now. measure: see Measure, which also says what
-- its day, bucket and amount are.
CREATE TABLE permit_total (
  measure  smallint NOT NULL,
  group_id $key$    NOT NULL,
  day      integer  NOT NULL,
  bucket   integer  NOT NULL,
  amount   bigint   NOT NULL,
  PRIMARY KEY (measure, group_id, day, bucket)
);

-- Version 2.2 counted neither renewals nor checks. Its last scheduled run dates the upgrade, and its log has the
-- latest checks. A day has 864,000,000,000 ticks, and day 719,162 is 1970-01-01.
INSERT INTO permit_total (measure, group_id, day, bucket, amount)
  SELECT 12, '', started / 864000000000 + 719162, 0, 0 FROM permit_run ORDER BY started DESC LIMIT 1;
INSERT INTO permit_total (measure, group_id, day, bucket, amount)
  SELECT 9, '', at / 864000000000 + 719162, 0, count(*) FROM permit_lookup GROUP BY at / 864000000000 + 719162;

-- renewed_at: when the term got a successor, or NULL if that was before version 2.3.
ALTER TABLE permit_earlier_term ADD COLUMN renewed_at bigint;

-- read_until: when the last synchronisation that reached its end began, by our clock, or NULL if none has.
ALTER TABLE permit_source_cursor ADD COLUMN read_until bigint;
UPDATE permit_source_cursor SET read_until = (
  SELECT max(started) FROM permit_run WHERE schedule = 'validity-checks' AND ended IS NOT NULL AND error IS NULL);

-- A covering index, so that the overview does not read the records.
DROP INDEX permit_case_count;
CREATE INDEX permit_case_count ON permit_case (group_id, state, initiated_at, received_at, processed_at, saved_at, key);
