-- Dossiers, permits and reports. platform.sql explains the type variables and the unit of time.
-- Dates (starts, ends, month) are day numbers, counted from 0001-01-01.

-- Dossiers ------------------------------------------------------------------------------------------------------------

-- record: the dossier and its certificate as JSON. The other columns repeat what is searched, counted and listed.
-- etag: chosen by the writer, which can thereby recognise its own write after an error.
-- initiated_at, processed_at: the first submission and the decision, as DossierTimeline dates them.
-- next_look: when the dossier's alerts must be evaluated again. faults: a JSON array, or NULL if there are none.
-- origin: identifies the source from which the dossier was last imported. NULL if it came through the API.
-- The table is also the list of permits for staff. Unlike the table permit, it has expired permits and samples.
-- permit_number, search_text: NULL unless the dossier grants a permit. search_text starts with the normalised surname.
-- import_id, imported_at: the spreadsheet import that supplied the current values, or NULL.
-- reference_key: the normalised reference under which the public check also finds the permit, or NULL.
-- transfers: how often the permit has got a new holder. A restore compares it, so that a former holder's sheet stays
-- invalid.
-- name_key: the applicant's normalised surname and first name, and the number. NULL for a permit that staff entered.
-- replaced_sheets: how often staff have replaced a lost sheet. A restore compares it, so that the lost sheet stays
-- invalid.
-- kind: the ID of an entered permit's kind, or NULL.
-- match_keys: the hashes by which an import finds an entered permit (see PermitMatchKeys). NULL for any other row.
CREATE TABLE permit_case (
  key             $key$    NOT NULL PRIMARY KEY,
  version         bigint   NOT NULL,
  etag            bigint   NOT NULL DEFAULT 0,
  saved_at        bigint   NOT NULL,
  next_look       bigint,
  source_id       $key$,
  origin          $key$,
  group_id        $key$    NOT NULL,
  group_label     text     NOT NULL,
  state           smallint NOT NULL,
  initiated_at    bigint,
  received_at     bigint,
  processed_at    bigint,
  starts          integer,
  ends            integer,
  nationality     text,
  faults          $bytes$,
  record          $bytes$  NOT NULL,
  permit_number   bigint,
  search_text     $key$,
  withdrawn       boolean  NOT NULL DEFAULT FALSE,
  import_id       $key$,
  imported_at     bigint,
  reference_key   $key$,
  transfers       integer  NOT NULL DEFAULT 0,
  name_key        $key$,
  replaced_sheets integer  NOT NULL DEFAULT 0,
  kind            $key$,
  match_keys      $key$
);

CREATE INDEX permit_case_look ON permit_case (next_look, key) WHERE next_look IS NOT NULL;
CREATE INDEX permit_case_source ON permit_case (source_id, key) WHERE source_id IS NOT NULL;
CREATE INDEX permit_case_origin ON permit_case (origin) WHERE origin IS NOT NULL;
-- A covering index, so that the overview does not read the records.
CREATE INDEX permit_case_count ON permit_case (group_id, state, initiated_at, received_at, processed_at, saved_at, key);
CREATE INDEX permit_case_faulty ON permit_case (key) WHERE faults IS NOT NULL;
-- A covering index for the monthly reports. It starts with the time rather than the group, so that dossiers that are
-- processed together are written to the same pages.
CREATE INDEX permit_case_processed ON permit_case (
  processed_at, key, group_id, state, initiated_at, received_at, starts, ends, nationality, group_label
) WHERE processed_at IS NOT NULL;
-- A covering index, so that a search does not read the records.
CREATE INDEX permit_case_list ON permit_case (saved_at, key, search_text, withdrawn, starts, ends)
  WHERE search_text IS NOT NULL;
CREATE INDEX permit_case_number ON permit_case (permit_number) WHERE permit_number IS NOT NULL;
CREATE INDEX permit_case_reference ON permit_case (reference_key) WHERE reference_key IS NOT NULL;
CREATE INDEX permit_case_kind ON permit_case (kind, saved_at, key) WHERE kind IS NOT NULL;
CREATE INDEX permit_case_import ON permit_case (import_id, key, imported_at) WHERE import_id IS NOT NULL;
-- A covering index, so that an import reads only the records that are like its rows.
CREATE INDEX permit_case_match ON permit_case (permit_number, match_keys) WHERE match_keys IS NOT NULL;
-- Tells the console whether there are any dossiers, without reading the permits that staff entered or imported.
-- Only the keys of dossiers have a hyphen.
CREATE INDEX permit_case_dossier ON permit_case (key) WHERE key LIKE '%-%';
-- For the list of permits that expire soon.
CREATE INDEX permit_case_ends ON permit_case (ends, starts, withdrawn, key) WHERE search_text IS NOT NULL;
-- A covering index for the list of dossiers, in the order of their submission.
CREATE INDEX permit_case_search ON permit_case (
  (coalesce(initiated_at, received_at, 0)), key, group_id, state, initiated_at, received_at, processed_at, name_key
) WHERE key LIKE '%-%';

-- The terms of a renewed permit, except the last, which is in permit_case. They repeat its record for the filters.
CREATE TABLE permit_earlier_term (
  key    $key$   NOT NULL,
  starts integer NOT NULL,
  ends   integer NOT NULL,
  PRIMARY KEY (key, starts)
);

-- The keys of the renewals that were issued as separate permits. Their printed numbers still pass the check.
-- key: the permit of which the renewal is a term.
CREATE TABLE permit_merged (
  former_key $key$ NOT NULL PRIMARY KEY,
  key        $key$ NOT NULL
);

CREATE INDEX permit_merged_key ON permit_merged (key);

-- The imports that are running or were interrupted. id: as in permit_case.import_id.
-- row_count: the rows of the file. size: the permits that the import set out to create or change.
CREATE TABLE permit_unfinished_import (
  id         $key$   NOT NULL PRIMARY KEY,
  started_at bigint  NOT NULL,
  row_count  integer NOT NULL,
  size       integer NOT NULL
);

-- The dossiers that were deleted at the end of their retention period. fingerprint: a hash of the dossier's key.
CREATE TABLE permit_expired (
  fingerprint $key$  NOT NULL PRIMARY KEY,
  expired_at  bigint NOT NULL
);

-- A dossier has at most one alert for each code. record: the alert as JSON.
-- handled, snoozed_until: what staff did with the alert, for the filters of the list.
-- waiting_since: since when the dossier or the message has waited.
-- instructors: the addresses of the dossier's current instructors, in lower case, each between two spaces.
CREATE TABLE permit_alert (
  key           $key$    NOT NULL,
  code          smallint NOT NULL,
  group_id      $key$    NOT NULL,
  opened_at     bigint   NOT NULL,
  closed        boolean  NOT NULL,
  mail          smallint NOT NULL,
  handled       boolean,
  snoozed_until bigint,
  record        $bytes$  NOT NULL,
  waiting_since bigint   NOT NULL DEFAULT 0,
  instructors   text     NOT NULL DEFAULT '',
  PRIMARY KEY (key, code)
);

CREATE INDEX permit_alert_open ON permit_alert (opened_at, key, code, group_id, mail, handled, snoozed_until, closed)
  WHERE NOT closed;
CREATE INDEX permit_alert_closed ON permit_alert (opened_at, key, code, group_id, mail) WHERE closed;
CREATE INDEX permit_alert_waiting ON permit_alert (waiting_since, opened_at, key, code) WHERE NOT closed;

-- The dossier source --------------------------------------------------------------------------------------------------

-- The source and the mapping of fields that were entered in the console. The table has at most one row.
-- address, procedure_number and token are all NULL without a source. token is encrypted if Secrets:Key is set.
CREATE TABLE permit_source (
  name             $key$ NOT NULL PRIMARY KEY,
  address          text,
  procedure_number integer,
  token            text,
  mapping          text  NOT NULL
);

-- Where the next synchronisation starts, in the source's own time. The table has at most one row.
-- fingerprint: a hash of the settings with which the dossiers were read. With other settings, all are read again.
-- complete_origin: the source's origin if its last synchronisation left no dossier unread, otherwise NULL.
-- read_until: when the last synchronisation that reached its end began, by our clock, or NULL if none has.
CREATE TABLE permit_source_cursor (
  name              $key$  NOT NULL PRIMARY KEY,
  fingerprint       text   NOT NULL,
  changes           bigint,
  pending_deletions bigint,
  deletions         bigint,
  complete_origin   $key$,
  read_until        bigint
);

-- Up to when the dossiers of each source are known to be current, by our clock. A row outlives its source's connection.
-- unread: the exceptions, which the source failed to return. A JSON object with their own times, by dossier number.
CREATE TABLE permit_source_reading (
  origin        $key$  NOT NULL PRIMARY KEY,
  current_until bigint NOT NULL,
  unread        text   NOT NULL DEFAULT '{}'
);

-- The history of scheduled runs. done: the number of items processed.
-- note: why a run that did not fail left its work, or a part of it, undone.
CREATE TABLE permit_run (
  id       $uuid$ NOT NULL PRIMARY KEY,
  schedule $key$  NOT NULL,
  started  bigint NOT NULL,
  ended    bigint,
  done     bigint NOT NULL,
  error    text,
  note     text
);

CREATE INDEX permit_run_started ON permit_run (schedule, started);

-- Permits -------------------------------------------------------------------------------------------------------------

-- The data for public validity checks. ends: the last day, or NULL if the permit has none.
CREATE TABLE permit (
  key    $key$   NOT NULL PRIMARY KEY,
  number bigint  NOT NULL,
  ends   integer,
  record $bytes$ NOT NULL
);

CREATE INDEX permit_number ON permit (number);
CREATE INDEX permit_ends ON permit (ends) WHERE ends IS NOT NULL;

-- The log of validity checks. place: the insertion order, which is nearly that of at.
CREATE TABLE permit_lookup (
  place  $id$,
  at     bigint  NOT NULL,
  number bigint  NOT NULL,
  valid  boolean NOT NULL,
  client text    NOT NULL
);

CREATE INDEX permit_lookup_number ON permit_lookup (number, place);

-- Reports -------------------------------------------------------------------------------------------------------------

-- The monthly report of each group. month: its first day.
-- mailed_at: when this revision had its own email.
-- notified_at: when any revision was last emailed, even in a correction.
CREATE TABLE permit_report (
  month             integer NOT NULL,
  group_id          $key$   NOT NULL,
  revision          integer NOT NULL,
  computed_at       bigint  NOT NULL,
  mailed_at         bigint,
  report            $bytes$ NOT NULL,
  notified_at       bigint,
  notified_revision integer,
  PRIMARY KEY (month, group_id)
);

-- The emails of alerts and reports that failed for a recipient. mail_id: without that recipient.
-- key: the dossier of an alert, or empty for a report.
CREATE TABLE permit_failed_mail (
  mail_id $key$ NOT NULL PRIMARY KEY,
  key     $key$ NOT NULL
);

CREATE INDEX permit_failed_mail_key ON permit_failed_mail (key);

-- The email that tells a holder that a term ends. It is planned with the permit, even while reminders are off.
-- ends: the term's last day. day: when the email is due or, once it is queued, when that happened.
-- state: see ExpiryReminderState. mail_id: its row in the table mail. Once it is sent, address and mail_id are NULL.
CREATE TABLE permit_reminder (
  key     $key$    NOT NULL,
  ends    integer  NOT NULL,
  day     integer  NOT NULL,
  state   smallint NOT NULL,
  address text,
  mail_id $key$,
  PRIMARY KEY (key, ends)
);

CREATE INDEX permit_reminder_state ON permit_reminder (state, ends);

-- Whether reminders are sent, and what they say about renewing. The table has at most one row.
CREATE TABLE permit_reminder_setting (
  name         $key$   NOT NULL PRIMARY KEY,
  is_enabled   boolean NOT NULL,
  instructions text    NOT NULL
);
