-- The recent imports of members. See MemberImportStore.
-- saved: the number of changes that were saved and not undone. remaining: those that an unfinished import still lacks.
-- etag: identifies the transaction that wrote the latest batch.
CREATE TABLE print_import (
  place      $id$,
  id         $uuid$  NOT NULL UNIQUE,
  started_at bigint  NOT NULL,
  saved      integer NOT NULL,
  remaining  integer NOT NULL,
  etag       $uuid$
);

-- What an import did to each member. old_surname is NULL if it added the member, and new_surname if it removed them.
-- unit: shared by the changes that pass a student number between members, which can only be undone together.
CREATE TABLE print_import_change (
  import_id   $uuid$  NOT NULL,
  unit        integer NOT NULL,
  member      bigint  NOT NULL,
  old_surname $key$,
  old_union   $key$,
  old_student $key$,
  old_limit   integer,
  new_surname $key$,
  new_union   $key$,
  new_student $key$,
  new_limit   integer,
  PRIMARY KEY (import_id, unit, member)
);

CREATE INDEX print_import_change_member ON print_import_change (member);
CREATE INDEX print_import_change_removed ON print_import_change (old_surname) WHERE new_surname IS NULL;
