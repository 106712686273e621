-- The tables of format 0.1, empty. See Placeholders for the types between dollar signs.

CREATE TABLE log_head (
  name     $key$  NOT NULL PRIMARY KEY,
  place    bigint NOT NULL,
  previous bigint NOT NULL
);

INSERT INTO log_head VALUES ('log', 0, 0), ('certificates', 0, 0), ('audit', 0, 0);

CREATE TABLE audit_event (
  id      bigint NOT NULL PRIMARY KEY,
  who     text   NOT NULL,
  address text   NOT NULL,
  what    text   NOT NULL,
  about   text   NOT NULL,
  outcome text   NOT NULL
);

CREATE TABLE api_token (
  id         $key$   NOT NULL PRIMARY KEY,
  name       text    NOT NULL,
  scopes     text    NOT NULL,
  hash       $bytes$ NOT NULL UNIQUE,
  created_at bigint  NOT NULL,
  revoked_at bigint
);

CREATE TABLE mail (
  id              $key$    NOT NULL PRIMARY KEY,
  state           smallint NOT NULL,
  tries           integer  NOT NULL,
  next_attempt_at bigint   NOT NULL,
  last_error      text,
  payload         $bytes$  NOT NULL
);

CREATE INDEX mail_queued ON mail (next_attempt_at) WHERE state = 1;
CREATE INDEX mail_done ON mail (next_attempt_at) WHERE state <> 1;

CREATE TABLE setting (
  name  $key$   NOT NULL PRIMARY KEY,
  value $bytes$ NOT NULL
);

CREATE TABLE probe (content $bytes$ NOT NULL);

CREATE TABLE tally_event (
  campaign      $key$    NOT NULL,
  id            bigint   NOT NULL,
  certificate   $uuid$   NOT NULL,
  number        integer,
  event_id      $uuid$   NOT NULL UNIQUE,
  type          smallint NOT NULL,
  related_event $uuid$,
  reader        $uuid$   NOT NULL,
  reader_name   text     NOT NULL,
  gate          text,
  offline       boolean  NOT NULL,
  reader_time   bigint   NOT NULL,
  clock_offset  bigint   NOT NULL,
  not_before    bigint,
  received_at   bigint   NOT NULL,
  time          bigint   NOT NULL,
  outcome       smallint NOT NULL,
  first         text,
  displaced     text,
  visit         text,
  -- no index on id alone: PostgreSQL would read all of it for a reader or a campaign without rows
  PRIMARY KEY (campaign, id),
  UNIQUE (certificate, number)
);

CREATE TABLE tally_reader (
  reader    $uuid$ NOT NULL PRIMARY KEY,
  synced_at bigint NOT NULL
);

CREATE TABLE tally_certificate (
  certificate    $uuid$  NOT NULL PRIMARY KEY,
  campaign       $key$   NOT NULL,
  change         bigint  NOT NULL,
  code           $key$   NOT NULL,
  version        bigint  NOT NULL,
  revoked        boolean NOT NULL,
  validity_start bigint,
  validity_end   bigint,
  data           text    NOT NULL,
  metadata       text    NOT NULL,
  qr_text        text    NOT NULL
);

CREATE UNIQUE INDEX tally_certificate_change ON tally_certificate (campaign, change);
CREATE INDEX tally_certificate_code ON tally_certificate (campaign, code);

CREATE TABLE print_member (
  id             $id$,
  surname        $key$ NOT NULL,
  union_number   $key$,
  student_number $key$
);

CREATE UNIQUE INDEX print_member_union ON print_member (union_number) WHERE union_number IS NOT NULL;
CREATE UNIQUE INDEX print_member_student ON print_member (student_number) WHERE student_number IS NOT NULL;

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

CREATE TABLE push_message (
  id          $key$   NOT NULL PRIMARY KEY,
  fingerprint $bytes$ NOT NULL,
  content     $bytes$ NOT NULL,
  created     bigint  NOT NULL,
  due         bigint  NOT NULL,
  group_id    $key$,
  user_id     $key$,
  total       integer NOT NULL,
  told        integer NOT NULL,
  last        $key$,
  done        boolean NOT NULL
);

CREATE INDEX push_message_unfinished ON push_message (due) WHERE NOT done;
CREATE INDEX push_message_done ON push_message (created) WHERE done;

CREATE TABLE push_message_users (
  message $key$   NOT NULL,
  chunk   integer NOT NULL,
  users   text    NOT NULL
);

CREATE UNIQUE INDEX push_message_users_chunk ON push_message_users (message, chunk);

CREATE TABLE notification (
  place     $id$,
  user_id   $key$    NOT NULL,
  id        $key$    NOT NULL,
  message   $key$    NOT NULL,
  created   bigint   NOT NULL,
  valid_to  bigint,
  mark      smallint NOT NULL DEFAULT 0,
  marked_at bigint
);

CREATE UNIQUE INDEX notification_id ON notification (user_id, id);
CREATE INDEX notification_list ON notification (user_id, created, id) WHERE mark < 2;
CREATE INDEX notification_new ON notification (user_id, created, id) WHERE mark = 0;

CREATE TABLE push_delivery (
  place        $id$,
  notification $key$    NOT NULL,
  device       $key$    NOT NULL,
  kind         smallint NOT NULL,
  user_id      $key$    NOT NULL,
  message      $key$    NOT NULL,
  priority     smallint NOT NULL,
  origin       $key$    NOT NULL,
  part         smallint NOT NULL,
  endpoint     $key$    NOT NULL,
  p256dh       $bytes$  NOT NULL,
  auth         $bytes$  NOT NULL,
  queued       bigint   NOT NULL,
  due          bigint   NOT NULL,
  expires      bigint   NOT NULL,
  state        smallint NOT NULL DEFAULT 0,
  attempts     integer  NOT NULL DEFAULT 0,
  last_status  integer,
  last_attempt bigint,
  shown_at     bigint
);

CREATE UNIQUE INDEX push_delivery_id ON push_delivery (notification, device, kind);
CREATE INDEX push_delivery_due ON push_delivery (origin, part, priority, due, queued) WHERE state < 2;
CREATE INDEX push_delivery_message ON push_delivery (message, state) WHERE kind = 0;
CREATE INDEX push_delivery_user ON push_delivery (user_id, device, state, last_attempt);

CREATE TABLE push_group_member (
  group_id $key$  NOT NULL,
  user_id  $key$  NOT NULL,
  added    bigint NOT NULL,
  PRIMARY KEY (group_id, user_id)
);

CREATE TABLE permit_case (
  key          $key$    NOT NULL PRIMARY KEY,
  version      bigint   NOT NULL,
  etag         bigint   NOT NULL DEFAULT 0,
  saved_at     bigint   NOT NULL,
  next_look    bigint,
  source_id    $key$,
  group_id     $key$    NOT NULL,
  group_label  text     NOT NULL,
  state        smallint NOT NULL,
  initiated_at bigint,
  received_at  bigint,
  processed_at bigint,
  starts       integer,
  ends         integer,
  nationality  text,
  faults       $bytes$,
  record       $bytes$  NOT NULL
);

CREATE INDEX permit_case_look ON permit_case (next_look, key) WHERE next_look IS NOT NULL;
CREATE INDEX permit_case_source ON permit_case (source_id, key) WHERE source_id IS NOT NULL;
CREATE INDEX permit_case_count ON permit_case (group_id, state);
CREATE INDEX permit_case_faulty ON permit_case (key) WHERE faults IS NOT NULL;

CREATE INDEX permit_case_processed ON permit_case (
  processed_at, key, group_id, state, initiated_at, received_at, starts, ends, nationality, group_label
) WHERE processed_at IS NOT NULL;

CREATE TABLE permit_alert (
  key       $key$    NOT NULL,
  code      smallint NOT NULL,
  group_id  $key$    NOT NULL,
  opened_at bigint   NOT NULL,
  closed    boolean  NOT NULL,
  mail      smallint NOT NULL,
  record    $bytes$  NOT NULL,
  PRIMARY KEY (key, code)
);

CREATE INDEX permit_alert_open ON permit_alert (opened_at, key, code, group_id, mail) WHERE NOT closed;
CREATE INDEX permit_alert_closed ON permit_alert (opened_at, key, code, group_id, mail) WHERE closed;

CREATE TABLE permit (
  key    $key$   NOT NULL PRIMARY KEY,
  number bigint  NOT NULL,
  ends   integer,
  record $bytes$ NOT NULL
);

CREATE INDEX permit_number ON permit (number);
CREATE INDEX permit_ends ON permit (ends) WHERE ends IS NOT NULL;

CREATE TABLE permit_lookup (
  place  $id$,
  at     bigint  NOT NULL,
  number bigint  NOT NULL,
  valid  boolean NOT NULL,
  client text    NOT NULL
);

CREATE INDEX permit_lookup_number ON permit_lookup (number, place);

CREATE TABLE permit_report (
  month       integer NOT NULL,
  group_id    $key$   NOT NULL,
  revision    integer NOT NULL,
  computed_at bigint  NOT NULL,
  mailed_at   bigint,
  report      $bytes$ NOT NULL,
  PRIMARY KEY (month, group_id)
);

CREATE TABLE permit_run (
  id       $uuid$ NOT NULL PRIMARY KEY,
  schedule $key$  NOT NULL,
  started  bigint NOT NULL,
  ended    bigint,
  done     bigint NOT NULL,
  error    text
);

CREATE INDEX permit_run_started ON permit_run (schedule, started);

CREATE TABLE push_subscriber (
  place    $id$,
  endpoint $key$ NOT NULL,
  user_id  $key$ NOT NULL,
  device   $key$ NOT NULL
);

CREATE INDEX push_subscriber_endpoint ON push_subscriber (endpoint);
CREATE INDEX push_subscriber_device ON push_subscriber (user_id, device);

INSERT INTO push_subscriber (endpoint, user_id, device)
  SELECT endpoint, user_id, device FROM push_delivery
  WHERE place IN (SELECT max(place) FROM push_delivery GROUP BY user_id, device) AND length(endpoint) <= 2048
  ORDER BY place;

CREATE INDEX print_member_union_key ON print_member (ltrim(replace(replace(union_number, ' ', ''), '-', ''), '0'));
CREATE INDEX print_member_student_key ON print_member (ltrim(replace(replace(student_number, ' ', ''), '-', ''), '0'));

CREATE TABLE console_session (
  id         $key$   NOT NULL PRIMARY KEY,
  hash       $bytes$ NOT NULL UNIQUE,
  subject    $key$   NOT NULL,
  name       text    NOT NULL,
  scopes     text    NOT NULL,
  expires_at bigint  NOT NULL
);

ALTER TABLE api_token ADD COLUMN used_at bigint;
ALTER TABLE api_token ADD COLUMN used_for text;

CREATE TABLE tally_replacement (
  certificate $uuid$ NOT NULL PRIMARY KEY,
  replacement $uuid$ NOT NULL
);

CREATE INDEX tally_replacement_current ON tally_replacement (replacement);

CREATE TABLE tally_contact (
  campaign $key$  NOT NULL,
  reader   $uuid$ NOT NULL,
  seen_at  bigint NOT NULL,
  unsent   integer,
  PRIMARY KEY (campaign, reader)
);

CREATE TABLE tally_person (
  certificate $uuid$ NOT NULL PRIMARY KEY,
  campaign    $key$  NOT NULL,
  name        text   NOT NULL,
  email       text,
  reference   text,
  name_key    $key$  NOT NULL,
  search_key  $key$  NOT NULL,
  status      $key$  NOT NULL,
  first_entry bigint,
  gate        text
);

CREATE INDEX tally_person_name ON tally_person (campaign, name_key, certificate, status, first_entry, search_key);
CREATE INDEX tally_person_entry ON tally_person (campaign, first_entry) WHERE first_entry IS NOT NULL;

CREATE TABLE tally_conflict (
  campaign    $key$  NOT NULL,
  certificate $uuid$ NOT NULL,
  event_id    $uuid$ NOT NULL,
  first_event $uuid$ NOT NULL,
  PRIMARY KEY (campaign, certificate, event_id)
);

CREATE TABLE tally_person_cursor (
  campaign $key$  NOT NULL PRIMARY KEY,
  change   bigint NOT NULL,
  place    bigint NOT NULL
);

CREATE TABLE tally_letter (
  campaign $key$  NOT NULL PRIMARY KEY,
  subject  text   NOT NULL,
  body     text   NOT NULL,
  site     text   NOT NULL,
  revision bigint NOT NULL DEFAULT 0
);

CREATE TABLE tally_code_mail (
  certificate $uuid$   NOT NULL PRIMARY KEY,
  campaign    $key$    NOT NULL,
  mail        $key$    NOT NULL,
  name_key    $key$    NOT NULL,
  address     text     NOT NULL,
  entry       text     NOT NULL,
  state       smallint NOT NULL,
  error       text
);

CREATE INDEX tally_code_mail_name ON tally_code_mail (campaign, name_key, certificate);
CREATE INDEX tally_code_mail_state ON tally_code_mail (state);

CREATE TABLE print_file (
  id         $uuid$  NOT NULL PRIMARY KEY,
  pin        text    NOT NULL,
  name       text    NOT NULL,
  owner      text,
  search_key $key$   NOT NULL,
  sheets     integer NOT NULL,
  expires_at bigint  NOT NULL,
  at         bigint  NOT NULL,
  stage      $key$   NOT NULL,
  state      integer,
  reason     text,
  terminal   text,
  job        $uuid$
);

CREATE INDEX print_file_at ON print_file (at, id, expires_at);
CREATE INDEX print_file_stage ON print_file (stage, at, id, expires_at);
CREATE INDEX print_fact_file ON print_fact (file);

ALTER TABLE print_member ADD COLUMN search_key $key$ NOT NULL DEFAULT '';
CREATE INDEX print_member_search ON print_member (search_key, id);

CREATE TABLE print_limit (
  member bigint NOT NULL PRIMARY KEY,
  sheets integer
);

CREATE TABLE print_grant (
  id     $uuid$  NOT NULL,
  member bigint  NOT NULL,
  at     bigint  NOT NULL,
  sheets integer NOT NULL,
  PRIMARY KEY (member, id)
);

CREATE TABLE meeting (
  number     $id$,
  id         $key$  NOT NULL UNIQUE,
  slug       text   NOT NULL,
  name       text   NOT NULL,
  search_key $key$  NOT NULL,
  created    bigint NOT NULL,
  starts     bigint,
  closed     bigint
);

CREATE INDEX meeting_created ON meeting (created, number);
CREATE INDEX meeting_starts ON meeting (starts);

CREATE TABLE bbb_server (
  name     $key$ NOT NULL PRIMARY KEY,
  pool     text,
  settings text  NOT NULL
);

ALTER TABLE push_message ADD COLUMN reference $key$;
ALTER TABLE push_message ADD COLUMN search_key text;

CREATE INDEX push_message_reference ON push_message (reference);
CREATE INDEX push_message_created ON push_message (created, id);

ALTER TABLE notification ADD COLUMN devices text;

CREATE INDEX notification_message ON notification (message, user_id);
CREATE INDEX push_group_member_user ON push_group_member (user_id);

ALTER TABLE permit_alert ADD COLUMN handled boolean;
ALTER TABLE permit_alert ADD COLUMN snoozed_until bigint;

CREATE INDEX permit_alert_unfilled ON permit_alert (key) WHERE handled IS NULL;
DROP INDEX permit_alert_open;
CREATE INDEX permit_alert_open ON permit_alert (opened_at, key, code, group_id, mail, handled, snoozed_until, closed) WHERE NOT closed;

CREATE TABLE cluster_process (
  name     $key$  NOT NULL PRIMARY KEY,
  seen_at  bigint NOT NULL,
  info     text   NOT NULL,
  settings text   NOT NULL
);

CREATE TABLE webhook (
  id           $key$   NOT NULL PRIMARY KEY,
  name         text    NOT NULL,
  url          text    NOT NULL,
  events       text    NOT NULL,
  email        text    NOT NULL,
  secret       text    NOT NULL,
  site         text    NOT NULL,
  tally_cursor bigint  NOT NULL,
  enabled      boolean NOT NULL DEFAULT TRUE,
  version      integer NOT NULL DEFAULT 0,
  failures     integer NOT NULL DEFAULT 0,
  retry_at     bigint
);

CREATE TABLE webhook_delivery (
  place        $id$,
  hook         $key$    NOT NULL,
  id           $key$    NOT NULL,
  type         text     NOT NULL,
  at           bigint   NOT NULL,
  body         text     NOT NULL,
  state        smallint NOT NULL DEFAULT 0,
  attempts     integer  NOT NULL DEFAULT 0,
  attempted_at bigint,
  answer       text
);

CREATE UNIQUE INDEX webhook_delivery_id ON webhook_delivery (hook, id);
CREATE INDEX webhook_delivery_list ON webhook_delivery (hook, at, place);
CREATE INDEX webhook_delivery_waiting ON webhook_delivery (hook, state, at, place) WHERE state = 0;

CREATE TABLE webhook_conference (
  meeting $uuid$ NOT NULL PRIMARY KEY,
  server  text   NOT NULL,
  data    text   NOT NULL
);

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

CREATE TABLE lease (
  name   $key$  NOT NULL PRIMARY KEY,
  holder text   NOT NULL,
  until  bigint NOT NULL
);
