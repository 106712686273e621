-- Daily limits. They apply in addition to the monthly limits, which are in the columns named sheets.
ALTER TABLE print_limit ADD COLUMN daily_sheets integer;
ALTER TABLE print_general_limit ADD COLUMN daily_sheets integer;

-- The daily limit of a member whom the import removed. An import changes no other daily limit.
ALTER TABLE print_import_change ADD COLUMN old_daily_limit integer;

-- The sheets that staff released for a file beyond its sender's limit, including those that are already printed.
-- A row outlives its file, because a terminal can report a print after the file was deleted. until: when it is deleted.
CREATE TABLE print_release (
  file   $uuid$  NOT NULL PRIMARY KEY,
  sheets integer NOT NULL,
  until  bigint  NOT NULL
);

-- released: the part of sheets that a release covered, and that no limit counts.
-- is_refunded: unlike the refund's row in print_grant, it stays when the print loses its member.
ALTER TABLE print_fact ADD COLUMN released integer NOT NULL DEFAULT 0;
ALTER TABLE print_fact ADD COLUMN is_refunded boolean NOT NULL DEFAULT FALSE;
UPDATE print_fact SET is_refunded = TRUE WHERE (member, id) IN (SELECT member, id FROM print_grant);

-- When the file was last found to exceed a limit. NULL once it is queued or printed.
ALTER TABLE print_file ADD COLUMN over_limit_at bigint;
CREATE INDEX print_file_over_limit ON print_file (over_limit_at) WHERE over_limit_at IS NOT NULL;
