-- Events, tickets and scans. platform-001-baseline.sql explains the type variables and the unit of time.

-- Campaigns -----------------------------------------------------------------------------------------------------------

-- A copy of each campaign's grain state, for lists. The grain writes its own row.
-- version: the version of the state that the row was copied from. An older copy never replaces a newer one.
CREATE TABLE tally_campaign_list (
  slug       $key$  NOT NULL PRIMARY KEY,
  version    bigint NOT NULL,
  name       text   NOT NULL,
  capacity   integer,
  created_at bigint NOT NULL
);

-- A copy of each campaign's dates, place and time zone, so that lists need not activate a grain for each campaign.
-- revision: the revision of the entry rules that the row was copied from. details: the EventDetails as JSON.
CREATE TABLE tally_campaign_details (
  campaign $key$  NOT NULL PRIMARY KEY,
  revision bigint NOT NULL,
  details  text   NOT NULL
);

-- Campaigns that were archived, anonymised or deleted, or that retention is about to anonymise. The row of a deleted
-- campaign stays, so that its slug is never used again.
-- stage: a CampaignStage. anonymise_at: the time that staff have been warned of.
-- log_cursor, change_cursor: the positions up to which tally_event and tally_certificate have been anonymised.
CREATE TABLE tally_campaign_lifecycle (
  campaign        $key$    NOT NULL PRIMARY KEY,
  stage           smallint NOT NULL,
  is_archived     boolean  NOT NULL,
  anonymise_at    bigint,
  postponed_until bigint,
  log_cursor      bigint   NOT NULL DEFAULT 0,
  change_cursor   bigint   NOT NULL DEFAULT 0
);

-- generation: rises after a bulk erasure, so that phones replace their snapshots. A campaign without a row has 0.
CREATE TABLE tally_data_generation (
  campaign   $key$  NOT NULL PRIMARY KEY,
  generation bigint NOT NULL
);

-- The progress of each campaign's latest file import. The row outlives the process that ran the import.
-- id: identifies the import, so that an earlier one that is still running does not overwrite the progress.
CREATE TABLE tally_import (
  campaign       $key$  NOT NULL PRIMARY KEY,
  id             $uuid$ NOT NULL,
  row_count      bigint NOT NULL,
  processed_rows bigint NOT NULL,
  started_at     bigint NOT NULL,
  updated_at     bigint NOT NULL
);

-- Certificates --------------------------------------------------------------------------------------------------------

-- change: the log position of the last change. version: when the QR code was signed, in seconds.
-- revision: the number of changes. Unlike version, it also rises when the QR code stays the same.
-- erased: the data, the metadata, the QR code text and the note have been removed permanently.
-- past_terms: JSON. The former type, validity, block and revocation, for offline scans that are uploaded late.
-- barcodes: JSON. The hashes of the barcodes that other ticket shops issued for this certificate.
-- import_baseline: JSON. Keyed hashes of the values that the last import read. The next import uses them to tell
-- changes in the file from changes made by staff.
CREATE TABLE tally_certificate (
  certificate     $uuid$  NOT NULL PRIMARY KEY,
  campaign        $key$   NOT NULL,
  change          bigint  NOT NULL,
  code            $key$   NOT NULL,
  version         bigint  NOT NULL,
  revoked         boolean NOT NULL,
  validity_start  bigint,
  validity_end    bigint,
  data            text    NOT NULL,
  metadata        text    NOT NULL,
  qr_text         text    NOT NULL,
  revision        bigint  NOT NULL DEFAULT 0,
  ticket_type     $key$,
  blocked         boolean NOT NULL DEFAULT FALSE,
  note            text,
  past_terms      text,
  barcodes        text,
  erased          boolean NOT NULL DEFAULT FALSE,
  import_baseline text
);

CREATE UNIQUE INDEX tally_certificate_change ON tally_certificate (campaign, change);
CREATE INDEX tally_certificate_code ON tally_certificate (campaign, code);

-- Tells whether a cached snapshot is older than an erasure.
CREATE INDEX tally_certificate_erased ON tally_certificate (campaign, change) WHERE erased;

-- The index of tally_certificate.barcodes. It is written in the same transaction as that column, so its primary key
-- guarantees that a barcode belongs to one certificate of a campaign.
CREATE TABLE tally_barcode (
  campaign     $key$   NOT NULL,
  hash         $key$   NOT NULL,
  certificate  $uuid$  NOT NULL,
  is_guessable boolean NOT NULL,
  PRIMARY KEY (campaign, hash)
);

CREATE INDEX tally_barcode_certificate ON tally_barcode (certificate);
CREATE INDEX tally_barcode_guessable ON tally_barcode (campaign) WHERE is_guessable;

-- Replaced certificates. replacement: the ticket's current certificate.
-- last_held: NULL if the certificate belonged to the ticket's current holder. Otherwise, the certificate that its
-- holder had when the ticket was transferred. It keeps each holder's personal data apart in exports and erasures.
CREATE TABLE tally_replacement (
  certificate $uuid$ NOT NULL PRIMARY KEY,
  replacement $uuid$ NOT NULL,
  last_held   $uuid$
);

CREATE INDEX tally_replacement_current ON tally_replacement (replacement);

-- The certificates that readers added for visitors without a ticket. A row is written before its certificate.
-- reader_id: the reader's public ID. state: a WalkInState. has_mail: whether the row counts against the mail limit.
CREATE TABLE tally_walk_in (
  certificate $uuid$   NOT NULL PRIMARY KEY,
  campaign    $key$    NOT NULL,
  reader_id   $uuid$   NOT NULL,
  reader_name text     NOT NULL,
  added_at    bigint   NOT NULL,
  state       smallint NOT NULL,
  has_mail    boolean  NOT NULL
);

CREATE INDEX tally_walk_in_reader ON tally_walk_in (reader_id, certificate);
CREATE INDEX tally_walk_in_campaign ON tally_walk_in (campaign, certificate);

-- Ticket emails -------------------------------------------------------------------------------------------------------

-- The template of a campaign's ticket email. site: the base address of the link in the email.
-- language: of the texts around the organiser's message. NULL stands for Public:Language.
-- revision: rises whenever the campaign's rows in tally_code_mail change. revised_at: when it last rose.
CREATE TABLE tally_letter (
  campaign   $key$  NOT NULL PRIMARY KEY,
  subject    text   NOT NULL,
  body       text   NOT NULL,
  site       text   NOT NULL,
  language   text,
  revision   bigint NOT NULL DEFAULT 0,
  revised_at bigint NOT NULL DEFAULT 0
);

-- The latest ticket email of each certificate. mail: the ID of its row in the table mail, which this row outlives.
-- state: 0 before it is queued, then as in the table mail, or -1 if it was cancelled.
-- entry: the address as it was written in the JSON of the certificate's metadata.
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

-- Readers -------------------------------------------------------------------------------------------------------------

-- A copy of each reader's grain state, like tally_campaign_list. settings: the ReaderInfo as JSON.
CREATE TABLE tally_reader_list (
  reader   $uuid$ NOT NULL PRIMARY KEY,
  campaign $key$  NOT NULL,
  version  bigint NOT NULL,
  settings text   NOT NULL
);

CREATE INDEX tally_reader_list_campaign ON tally_reader_list (campaign);

-- synced_at: when the reader last uploaded all of its scans. It is written a few seconds late. Deriving it from the log
-- would need an index by reader, which lowered the scan rate by a tenth.
-- synced_before_epoch: the value that synced_at had when the epoch of its last update began, or NULL if it had none.
-- The reader's scans up to that time survived, so it cannot send them again.
CREATE TABLE tally_reader (
  reader              $uuid$ NOT NULL PRIMARY KEY,
  synced_at           bigint NOT NULL,
  synced_before_epoch bigint
);

-- The last contact with each reader's page. unsent: the number of scans that it still held, if it reported that.
CREATE TABLE tally_contact (
  campaign $key$  NOT NULL,
  reader   $uuid$ NOT NULL,
  seen_at  bigint NOT NULL,
  unsent   integer,
  PRIMARY KEY (campaign, reader)
);

-- The last epoch in which a reader sent its recent scans again.
-- recovered: how many of them were missing from the log. is_complete: whether it has sent all of them.
CREATE TABLE tally_recovery (
  reader      $uuid$  NOT NULL PRIMARY KEY,
  epoch       $uuid$  NOT NULL,
  recovered   integer NOT NULL,
  is_complete boolean NOT NULL
);

-- Readers that scanned faster than people can walk. A reader has at most one row, which is shown for 24 hours.
-- reader_id: the reader's public ID.
CREATE TABLE tally_speed_warning (
  campaign    $key$  NOT NULL,
  reader_id   $uuid$ NOT NULL,
  reader_name text   NOT NULL,
  detected_at bigint NOT NULL,
  PRIMARY KEY (campaign, reader_id)
);

-- The scan log --------------------------------------------------------------------------------------------------------

-- One appended row for each scan. The unique keys decide between concurrent writers.
-- id: the log position. type: a TallyEventType. related_event: the scan that an undo or a resolution refers to.
-- number: the row's sequence number within its certificate, from 1. NULL for a code that the page refused by itself.
-- reader_time: the page's clock. clock_offset: how far that clock was behind.
-- not_before: the reader's last complete synchronisation before the scan. time: the corrected time, which orders scans.
-- effect: what the scan changed when it was received (ScanEffect). answer: what the door said (ScanAnswer).
-- first, displaced: JSON. The scan that counts as the first, and the one whose place this scan took.
-- passage: the row's type if it is an admitted entry or an exit that has not been undone.
-- terms, waived: JSON. What the rules said about an entry, and the refusals that a supervisor overrode.
-- state: JSON. The certificate's check-in state after this row.
-- counts, conflicts: JSON. What this row adds to its zone's counts, and the conflicts that it opens and closes.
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
  effect        smallint NOT NULL,
  first         text,
  displaced     text,
  zone          $key$,
  answer        smallint,
  passage       smallint,
  terms         text,
  waived        text,
  state         text,
  counts        text,
  conflicts     text,
  -- There is no index on id alone. PostgreSQL would scan all of it for a reader or a campaign without rows.
  PRIMARY KEY (campaign, id),
  UNIQUE (certificate, number)
);

-- These indexes are partial, so that a scan updates only those that it belongs in.
CREATE INDEX tally_event_passage ON tally_event (certificate, zone, passage, time, event_id) WHERE passage IS NOT NULL;
CREATE INDEX tally_event_related ON tally_event (related_event, certificate) WHERE related_event IS NOT NULL;
CREATE INDEX tally_event_refusal ON tally_event (campaign, id) WHERE answer >= 5;

-- The attendee list ---------------------------------------------------------------------------------------------------

-- AttendanceIndex derives the tables of this section from tally_certificate and tally_event. Scans do not write them.
-- In all of them, certificate is the attendee's current certificate.

-- name_key, surname_key, search_key: normalised texts for sorting and searching.
-- valid_from, valid_until: the validity. The earliest and the latest possible time stand for no limit.
-- inside_until: the latest inside_until of the attendee's rows in tally_stay, or 0 if there are none.
CREATE TABLE tally_attendee (
  certificate  $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  name         text    NOT NULL,
  email        text,
  reference    text,
  name_key     $key$   NOT NULL,
  surname_key  $key$   NOT NULL DEFAULT '',
  search_key   $key$   NOT NULL,
  ticket_type  $key$,
  valid_from   bigint  NOT NULL,
  valid_until  bigint  NOT NULL,
  revoked      boolean NOT NULL,
  blocked      boolean NOT NULL,
  inside_until bigint  NOT NULL,
  first_entry  bigint,
  gate         text
);

-- Covering indexes for searches, filters and totals, in the two sort orders.
CREATE INDEX tally_attendee_name ON tally_attendee (
  campaign, name_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);
CREATE INDEX tally_attendee_surname ON tally_attendee (
  campaign, surname_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);

CREATE INDEX tally_attendee_arrival ON tally_attendee (campaign, first_entry) WHERE first_entry IS NOT NULL;

-- A covering index for the export of the attendees who came.
CREATE INDEX tally_attendee_export ON tally_attendee (
  campaign, name_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, gate)
  WHERE first_entry IS NOT NULL;

-- The admitted entries that were not undone. A row has a time instead of a day, so that changing the event's time zone
-- or the end of a zone's day needs no new indexing. The last five columns repeat the attendee's, to avoid a join.
CREATE TABLE tally_entry (
  event_id    $uuid$  NOT NULL PRIMARY KEY,
  campaign    $key$   NOT NULL,
  certificate $uuid$  NOT NULL,
  zone        $key$   NOT NULL,
  time        bigint  NOT NULL,
  gate        text,
  ticket_type $key$,
  valid_from  bigint  NOT NULL,
  valid_until bigint  NOT NULL,
  revoked     boolean NOT NULL,
  blocked     boolean NOT NULL DEFAULT FALSE
);

CREATE INDEX tally_entry_attendee ON tally_entry (certificate, time, event_id, zone);
CREATE INDEX tally_entry_zone ON tally_entry (
  campaign, zone, time, ticket_type, valid_from, valid_until, revoked, blocked, certificate);

-- The zones in which an attendee's last passage is an entry. inside_until: the time of the automatic check-out, or the
-- latest possible time. Queries compare it with the current time, so a check-out needs no write.
CREATE TABLE tally_stay (
  certificate  $uuid$ NOT NULL,
  zone         $key$  NOT NULL,
  inside_until bigint NOT NULL,
  PRIMARY KEY (certificate, zone)
);

-- event_id: the entry that should have been refused. reason: the refusal that it should have received (ScanAnswer).
-- first_reader_name, first_time: the earlier entry of a duplicate, as known when the conflict was indexed.
CREATE TABLE tally_open_conflict (
  event_id          $uuid$   NOT NULL PRIMARY KEY,
  campaign          $key$    NOT NULL,
  certificate       $uuid$   NOT NULL,
  zone              $key$    NOT NULL,
  reason            smallint NOT NULL,
  first_reader_name text     NOT NULL,
  first_time        bigint   NOT NULL
);

CREATE INDEX tally_open_conflict_attendee ON tally_open_conflict (campaign, certificate);

-- The last certificate change and the last log position that the tables of this section reflect.
CREATE TABLE tally_attendee_cursor (
  campaign $key$  NOT NULL PRIMARY KEY,
  change   bigint NOT NULL,
  place    bigint NOT NULL
);

-- The counter that orders the changes of tally_certificate.
INSERT INTO log_head (name, place, previous) VALUES ('certificates', 0, 0);
