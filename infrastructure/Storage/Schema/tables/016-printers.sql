-- A member's personal printer addresses. id and mail_code are hashes of what opens them. surname: the member's when it was made.
-- mail: the address from which he may send files.
CREATE TABLE print_printer (
  id         $key$  NOT NULL PRIMARY KEY,
  member     bigint NOT NULL,
  surname    text   NOT NULL,
  language   text   NOT NULL,
  mail_code  $key$  NOT NULL UNIQUE,
  mail       $key$  UNIQUE,
  created_at bigint NOT NULL,
  used_at    bigint
);

CREATE INDEX print_printer_member ON print_printer (member);

-- What was sent to them. state: job-state of RFC 8011. file: the id of the file that it becomes. problem: a code.
CREATE TABLE print_printer_job (
  id         $id$,
  printer    $key$    NOT NULL,
  file       $uuid$   NOT NULL UNIQUE,
  name       text     NOT NULL,
  user_name  text     NOT NULL,
  ticket     text     NOT NULL,
  state      smallint NOT NULL,
  problem    text,
  created_at bigint   NOT NULL,
  ended_at   bigint
);

CREATE INDEX print_printer_job_printer ON print_printer_job (printer, id);
CREATE INDEX print_printer_job_created ON print_printer_job (created_at);

-- Work that one process of a cluster does at a time.
CREATE TABLE lease (
  name   $key$  NOT NULL PRIMARY KEY,
  holder text   NOT NULL,
  until  bigint NOT NULL
);
