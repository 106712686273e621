-- Surnames and numbers are in upper case. Ids are never used again: prints refer to them.
CREATE TABLE print_member (
  id             $id$,
  surname        $key$ NOT NULL,
  union_number   $key$,
  student_number $key$
);

CREATE UNIQUE INDEX print_member_union ON print_member (union_number) WHERE union_number IS NOT NULL;
CREATE UNIQUE INDEX print_member_student ON print_member (student_number) WHERE student_number IS NOT NULL;

-- at: when the terminal had it. member is null where nobody's file was printed.
CREATE TABLE print_fact (
  place    $id$,
  id       $uuid$  NOT NULL,
  file     $uuid$  NOT NULL,
  member   bigint,
  terminal $key$   NOT NULL,
  at       bigint  NOT NULL,
  sheets   integer NOT NULL
);

CREATE UNIQUE INDEX print_fact_id ON print_fact (id);
CREATE INDEX print_fact_member ON print_fact (member, at) WHERE member IS NOT NULL;
CREATE INDEX print_fact_at ON print_fact (at);

-- A content is there with its row in print_content, which comes after its chunks.
CREATE TABLE print_content (
  name     $key$   NOT NULL PRIMARY KEY,
  length   bigint  NOT NULL,
  chunks   integer NOT NULL,
  saved_at bigint  NOT NULL
);

CREATE TABLE print_chunk (
  name     $key$   NOT NULL,
  ordinal  integer NOT NULL,
  content  $bytes$ NOT NULL,
  saved_at bigint  NOT NULL,
  PRIMARY KEY (name, ordinal)
);

-- What is kept for whom. until: when the file is forgotten by itself.
CREATE TABLE print_kept (
  id      $uuid$ NOT NULL PRIMARY KEY,
  file    $uuid$ NOT NULL,
  member  bigint,
  address $key$,
  bytes   bigint NOT NULL,
  until   bigint NOT NULL
);

CREATE INDEX print_kept_member ON print_kept (member) WHERE member IS NOT NULL;
CREATE INDEX print_kept_address ON print_kept (address) WHERE address IS NOT NULL;
CREATE INDEX print_kept_file ON print_kept (file);
CREATE INDEX print_kept_until ON print_kept (until);
