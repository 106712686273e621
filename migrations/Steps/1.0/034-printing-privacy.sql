-- When the member was last added, imported, or sent a file. NULL in rows that version 0.1.0 wrote, until the hourly job
-- sets it to the current time.
ALTER TABLE print_member ADD COLUMN used_at bigint;

CREATE INDEX print_member_used ON print_member (used_at);

-- Members who were deleted and whose erasure is not finished. It needs these values to find their copies.
CREATE TABLE print_deleted_member (
  id             bigint NOT NULL PRIMARY KEY,
  surname        text   NOT NULL,
  union_number   text,
  student_number text
);

-- member: the file's owner. created_at: when the PIN was reserved, or 0 for a file of version 0.1.0.
ALTER TABLE print_file_expiry ADD COLUMN member bigint;
ALTER TABLE print_file_expiry ADD COLUMN created_at bigint NOT NULL DEFAULT 0;

CREATE INDEX print_file_expiry_member ON print_file_expiry (member) WHERE member IS NOT NULL;
CREATE INDEX print_file_expiry_created ON print_file_expiry (created_at);

-- The terminals whose grains may have stored state, including removed ones.
CREATE TABLE print_terminal (
  id $key$ NOT NULL PRIMARY KEY
);

CREATE INDEX print_fact_personal ON print_fact (at) WHERE member IS NOT NULL;
CREATE INDEX print_grant_at ON print_grant (at);

-- The audit log is the last place that names a member whom version 0.1.0 deleted. See MemberAuditNames.
CREATE INDEX audit_event_member ON audit_event (id) WHERE substr(about, 1, 7) = 'member ';

-- Finds people in the state of meeting grains. link: the number of a personal link, or 0 for the meeting's own texts.
-- id: a hash that names the record in data-subject requests, because the meeting's GUID lets people in.
CREATE TABLE meeting_record (
  id         $uuid$  NOT NULL PRIMARY KEY,
  meeting    $uuid$  NOT NULL,
  link       integer NOT NULL,
  search_key text    NOT NULL,
  link_id    text,
  email      text,
  user_id    text
);

CREATE INDEX meeting_record_meeting ON meeting_record (meeting);
