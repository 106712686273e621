CREATE TABLE print_group (
  id           $id$,
  name         text NOT NULL,
  name_key     $key$ UNIQUE,
  sheets       integer,
  daily_sheets integer,
  imported_key $key$,
  import_id    $uuid$
);

ALTER TABLE print_limit ADD COLUMN group_id bigint;
ALTER TABLE print_limit ADD COLUMN last_day $key$;
ALTER TABLE print_limit ADD COLUMN as_imported text;
CREATE INDEX print_limit_group ON print_limit (group_id) WHERE group_id IS NOT NULL;

-- Guests (the member 0) are reported under -1, and members without a group under 0.
ALTER TABLE print_fact ADD COLUMN group_id bigint;
UPDATE print_fact SET group_id = CASE WHEN member = 0 THEN -1 ELSE 0 END WHERE member IS NOT NULL;
