-- Members, uploads, terminals and badges. platform.sql explains the type variables and the unit of time.

-- Members and quotas --------------------------------------------------------------------------------------------------

-- Surnames and numbers are in upper case. An ID is never reused, because prints refer to it.
-- search_key: normalised text for staff searches. used_at: when the member was last added, imported, or sent a file.
-- has_imported_numbers: whether an import was the last to change the numbers, so that an emptied cell may clear one.
CREATE TABLE print_member (
  id                   $id$,
  surname              $key$ NOT NULL,
  union_number         $key$,
  student_number       $key$,
  search_key           $key$ NOT NULL DEFAULT '',
  used_at              bigint,
  has_imported_numbers boolean NOT NULL DEFAULT FALSE
);

CREATE UNIQUE INDEX print_member_union ON print_member (union_number) WHERE union_number IS NOT NULL;
CREATE UNIQUE INDEX print_member_student ON print_member (student_number) WHERE student_number IS NOT NULL;
CREATE INDEX print_member_search ON print_member (search_key, id);
CREATE INDEX print_member_used ON print_member (used_at);
-- MemberDirectory looks numbers up without spaces, hyphens and leading zeros.
CREATE INDEX print_member_union_key ON print_member (ltrim(replace(replace(union_number, ' ', ''), '-', ''), '0'));
CREATE INDEX print_member_student_key ON print_member (ltrim(replace(replace(student_number, ' ', ''), '-', ''), '0'));
-- An import of a few rows must know all numbers that may have a spreadsheet's format. See KnownMemberLoader.
CREATE INDEX print_member_marked ON print_member (id) WHERE
  ltrim(coalesce(union_number, '') || coalesce(student_number, ''), '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-') <> '';

-- Deleted members whose erasure is not finished. The erasure needs these values to find their copies.
CREATE TABLE print_deleted_member (
  id             bigint NOT NULL PRIMARY KEY,
  surname        text   NOT NULL,
  union_number   text,
  student_number text
);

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
-- An undo keeps what has been decided since, even to the same value.
-- is_closed: staff or a program have saved the member's values or limits since.
-- confirmed_by: the first later import that asked for the same again, until that one is undone.
CREATE TABLE print_import_change (
  import_id       $uuid$  NOT NULL,
  unit            integer NOT NULL,
  member          bigint  NOT NULL,
  old_surname     $key$,
  old_union       $key$,
  old_student     $key$,
  old_limit       integer,
  new_surname     $key$,
  new_union       $key$,
  new_student     $key$,
  new_limit       integer,
  old_daily_limit integer,
  is_closed       boolean NOT NULL DEFAULT FALSE,
  confirmed_by    $uuid$,
  new_daily_limit integer,
  old_group       bigint,
  new_group       bigint,
  old_last_day    $key$,
  new_last_day    $key$,
  old_as_imported text,
  new_as_imported text,
  PRIMARY KEY (import_id, unit, member)
);

CREATE INDEX print_import_change_member ON print_import_change (member);
CREATE INDEX print_import_change_removed ON print_import_change (old_surname) WHERE new_surname IS NULL;
CREATE INDEX print_import_change_confirmed ON print_import_change (confirmed_by) WHERE confirmed_by IS NOT NULL;

-- The groups of members, with their monthly and daily limits. name_key: NULL once the group is removed. Its row stays
-- for the reports. imported_key: the key by which an import last found the group, which a renaming does not change.
-- import_id: the import that created the group, until staff save it.
CREATE TABLE print_group (
  id           $id$,
  name         text NOT NULL,
  name_key     $key$ UNIQUE,
  sheets       integer,
  daily_sheets integer,
  imported_key $key$,
  import_id    $uuid$
);

-- The terms on which a member prints. They are separate because print-api's route replaces rows of print_member.
-- sheets, daily_sheets: the own monthly and daily limits. last_day: the last day on which the member may print.
-- as_imported: the MemberTerms that the imported files last stated, as JSON. What differs from them was set by staff.
-- It also has the ImportedBlock, until staff set the limit.
CREATE TABLE print_limit (
  member       bigint NOT NULL PRIMARY KEY,
  sheets       integer,
  daily_sheets integer,
  group_id     bigint,
  last_day     $key$,
  as_imported  text
);

CREATE INDEX print_limit_blocked ON print_limit (member) WHERE sheets = 0;
CREATE INDEX print_limit_group ON print_limit (group_id) WHERE group_id IS NOT NULL;

-- The monthly limit of members without their own, in one row with the ID 1. It overrides Print:MonthlySheets.
CREATE TABLE print_general_limit (
  id           integer NOT NULL PRIMARY KEY,
  sheets       integer,
  daily_sheets integer
);

-- Sheets that were granted or, if negative, withdrawn. They count in the month of at. A refund has the ID of its print.
CREATE TABLE print_grant (
  id     $uuid$  NOT NULL,
  member bigint  NOT NULL,
  at     bigint  NOT NULL,
  sheets integer NOT NULL,
  PRIMARY KEY (member, id)
);

CREATE INDEX print_grant_at ON print_grant (at);

-- The sheets that staff released for a file beyond its sender's limit, including those that are already printed.
-- A row outlives its file, because a terminal can report a print after the file was deleted. until: when it is deleted.
CREATE TABLE print_release (
  file   $uuid$  NOT NULL PRIMARY KEY,
  sheets integer NOT NULL,
  until  bigint  NOT NULL
);

-- One row for each print, from its order on. See PrintRecord. member: NULL if the file had no owner.
-- ordered: the sheets of the whole print. sheets: those that came out, and are charged. held: those that it reserves.
-- state: a PrintState. changed_at: when it got that state. phase: a PrintPhase. options: JSON.
-- The defaults describe a print of which only the charge is known.
-- released: the part of sheets that a release covered, and that no limit counts.
-- is_refunded: unlike the refund's row in print_grant, it stays when the print loses its member.
-- group_id: the member's group at the time of the print. See PrintGroups.
-- day: the day number of at, in the time zone of that time. The totals count the print for it.
CREATE TABLE print_fact (
  place       $id$,
  id          $uuid$  NOT NULL,
  file        $uuid$  NOT NULL,
  member      bigint,
  terminal    $key$   NOT NULL,
  at          bigint  NOT NULL,
  sheets      integer NOT NULL,
  released    integer NOT NULL DEFAULT 0,
  is_refunded boolean NOT NULL DEFAULT FALSE,
  group_id    bigint,
  job         $uuid$,
  ordinal     integer NOT NULL DEFAULT 0,
  options     text,
  ordered     integer NOT NULL DEFAULT 0,
  queued_at   bigint  NOT NULL DEFAULT 0,
  state       integer NOT NULL DEFAULT 1,
  phase       integer NOT NULL DEFAULT 3,
  reason      text,
  fault       text,
  sheet       integer,
  held        integer NOT NULL DEFAULT 0,
  changed_at  bigint  NOT NULL DEFAULT 0,
  day         integer NOT NULL DEFAULT 0
);

CREATE UNIQUE INDEX print_fact_id ON print_fact (id);
CREATE INDEX print_fact_member ON print_fact (member, at) WHERE member IS NOT NULL;
CREATE INDEX print_fact_personal ON print_fact (at) WHERE member IS NOT NULL;
CREATE INDEX print_fact_at ON print_fact (at);
CREATE INDEX print_fact_file ON print_fact (file);
CREATE INDEX print_fact_held ON print_fact (member) WHERE held > 0;
CREATE INDEX print_fact_unconfirmed ON print_fact (terminal, job) WHERE phase < 3;
CREATE INDEX print_fact_empty ON print_fact (at) WHERE sheets = 0;

-- Files ---------------------------------------------------------------------------------------------------------------

-- Uploads that are stored in the database. An upload exists once it has a row here, which is written after its chunks.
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

-- The storage that each member and each IP address uses, for the limits. until: when the file expires.
-- upload_key: set while a document is being received or converted. An upload and its retries have the same key.
CREATE TABLE print_kept (
  id         $uuid$ NOT NULL PRIMARY KEY,
  file       $uuid$ NOT NULL,
  member     bigint,
  address    $key$,
  bytes      bigint NOT NULL,
  until      bigint NOT NULL,
  upload_key $key$
);

CREATE INDEX print_kept_member ON print_kept (member) WHERE member IS NOT NULL;
CREATE INDEX print_kept_address ON print_kept (address) WHERE address IS NOT NULL;
CREATE INDEX print_kept_file ON print_kept (file);
CREATE INDEX print_kept_until ON print_kept (until);
CREATE INDEX print_kept_upload ON print_kept (upload_key) WHERE upload_key IS NOT NULL;

-- The help desk's list of files: a copy of the state of the file grains, and of print_fact. See PrintFileList.
-- stage: waiting, printed or failed. state, reason, terminal, job: those of the newest print.
-- at: when the newest print was requested, or else when the file was uploaded.
-- over_limit_at: when the file was last found to exceed a limit. NULL once it is queued or printed.
CREATE TABLE print_file (
  id            $uuid$  NOT NULL PRIMARY KEY,
  pin           text    NOT NULL,
  name          text    NOT NULL,
  owner         text,
  search_key    $key$   NOT NULL,
  sheets        integer NOT NULL,
  expires_at    bigint  NOT NULL,
  at            bigint  NOT NULL,
  stage         $key$   NOT NULL,
  state         integer,
  reason        text,
  terminal      text,
  job           $uuid$,
  over_limit_at bigint
);

CREATE INDEX print_file_at ON print_file (at, id, expires_at);
CREATE INDEX print_file_stage ON print_file (stage, at, id, expires_at);
CREATE INDEX print_file_over_limit ON print_file (over_limit_at) WHERE over_limit_at IS NOT NULL;

-- When each file expires. The grain writes the row before its state, so every stored file has one.
-- A row can outlive its file, and a PIN that is reused can have several rows. See FileExpiryStore.
-- member: the file's owner. created_at: when the PIN was reserved.
CREATE TABLE print_file_expiry (
  pin        text   NOT NULL,
  expires_at bigint NOT NULL,
  member     bigint,
  created_at bigint NOT NULL DEFAULT 0,
  PRIMARY KEY (pin, expires_at)
);

CREATE INDEX print_file_expiry_at ON print_file_expiry (expires_at, pin);
CREATE INDEX print_file_expiry_member ON print_file_expiry (member) WHERE member IS NOT NULL;
CREATE INDEX print_file_expiry_created ON print_file_expiry (created_at);

-- Guests --------------------------------------------------------------------------------------------------------------

-- The settings of guest printing, in one row with the ID 1. Without the row, guest printing is off.
CREATE TABLE print_guest_setting (
  id                 integer NOT NULL PRIMARY KEY,
  is_enabled         boolean NOT NULL,
  sheets_per_device  integer NOT NULL,
  sheets_per_address integer NOT NULL,
  sheets_in_total    integer NOT NULL
);

-- Where a guest's file came from. device: a hash of the key that the guest's browser generated. A row outlives its file
-- until the end of the day on which the file expires, so that deleting a printed file does not reset the daily limit.
CREATE TABLE print_guest_file (
  file    $uuid$ NOT NULL PRIMARY KEY,
  pin     $key$  NOT NULL,
  device  $key$  NOT NULL,
  address $key$  NOT NULL,
  until   bigint NOT NULL
);

CREATE INDEX print_guest_file_device ON print_guest_file (device, pin);
CREATE INDEX print_guest_file_until ON print_guest_file (until);

-- Personal printers ---------------------------------------------------------------------------------------------------

-- id: the hash of the secret in the printer's address. surname: the member's surname when the printer was created.
-- mail: the confirmed email address from which the member may send files.
CREATE TABLE print_printer (
  id         $key$  NOT NULL PRIMARY KEY,
  member     bigint NOT NULL,
  surname    text   NOT NULL,
  language   text   NOT NULL,
  mail       $key$  UNIQUE,
  created_at bigint NOT NULL,
  used_at    bigint
);

CREATE INDEX print_printer_member ON print_printer (member);

-- The IPP jobs of those printers. state: the job-state of RFC 8011. file: the ID of the resulting file.
-- problem: an error code.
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

-- Confirmation codes mailed to an address. Only a printer's newest row is valid. The others count for the rate limits.
-- recipient: the address without its +tag. caller: the IP address that requested the code.
CREATE TABLE print_mail_code (
  id         $id$,
  printer    $key$   NOT NULL,
  member     bigint  NOT NULL,
  address    text    NOT NULL,
  recipient  $key$   NOT NULL,
  caller     $key$   NOT NULL,
  code       text    NOT NULL,
  attempts   integer NOT NULL,
  created_at bigint  NOT NULL
);

CREATE INDEX print_mail_code_printer ON print_mail_code (printer, id);
CREATE INDEX print_mail_code_member ON print_mail_code (member);
CREATE INDEX print_mail_code_recipient ON print_mail_code (recipient);
CREATE INDEX print_mail_code_caller ON print_mail_code (caller);

-- Where Actors began to read the print mailbox, in at most one row. See MailboxStart.
CREATE TABLE print_mailbox (
  id               integer NOT NULL PRIMARY KEY,
  account          text,
  uid_validity     bigint  NOT NULL,
  last_foreign_uid bigint  NOT NULL,
  connected_at     bigint  NOT NULL
);

-- Terminals and badges ------------------------------------------------------------------------------------------------

-- The terminals whose grains may have stored state, including removed ones.
CREATE TABLE print_terminal (
  id $key$ NOT NULL PRIMARY KEY
);

-- The printer of each terminal that has connected and was not removed. The terminals' grains keep it up to date.
-- problem: the fault that the terminal last reported, or NULL.
-- annotations: whether the terminal prints form fields and comments as the preview shows them. A terminal's grain
-- rewrites its row when the terminal next connects.
CREATE TABLE print_terminal_printer (
  terminal    $key$   NOT NULL PRIMARY KEY,
  two_sided   boolean NOT NULL,
  colour      boolean NOT NULL,
  problem     text,
  annotations boolean NOT NULL DEFAULT FALSE
);

-- The readers whose check-ins print a badge. paired_at: earlier scans never print.
CREATE TABLE print_badge_pairing (
  reader    $uuid$ NOT NULL PRIMARY KEY,
  campaign  $key$  NOT NULL,
  terminal  $key$  NOT NULL,
  format    text   NOT NULL,
  paired_at bigint NOT NULL
);

-- A row for each badge that was requested. It stays as long as its ticket, so that no later check-in prints again.
-- id: the ID of the print job. is_pending: the job still has to be put into the terminal's queue.
CREATE TABLE print_badge (
  id           $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  certificate  $uuid$  NOT NULL,
  terminal     $key$   NOT NULL,
  format       text    NOT NULL,
  requested_at bigint  NOT NULL,
  is_pending   boolean NOT NULL
);

CREATE INDEX print_badge_certificate ON print_badge (certificate);
CREATE INDEX print_badge_pending ON print_badge (terminal, requested_at) WHERE is_pending;

-- One row for each print of which its owner said that nothing came out. See RefundRequestStore.
-- id: the print's ID. status: a RefundStatus. A refund in print_fact grants the request too.
-- job_state, job_reason, is_connected, seen_at, printer_problem: the job and its terminal as known at asked_at.
CREATE TABLE print_refund_request (
  id              $uuid$  NOT NULL PRIMARY KEY,
  file            $uuid$  NOT NULL,
  member          bigint  NOT NULL,
  terminal        $key$   NOT NULL,
  sheets          integer NOT NULL,
  printed_at      bigint  NOT NULL,
  asked_at        bigint  NOT NULL,
  status          integer NOT NULL,
  job_state       integer,
  job_reason      text,
  is_connected    boolean NOT NULL,
  seen_at         bigint,
  printer_problem text
);

CREATE INDEX print_refund_request_file ON print_refund_request (file);
CREATE INDEX print_refund_request_member ON print_refund_request (member);
CREATE INDEX print_refund_request_status ON print_refund_request (status, asked_at);
