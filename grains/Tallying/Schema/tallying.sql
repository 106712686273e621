-- Events, tickets and scans. platform.sql explains the type variables and the unit of time.

-- Campaigns -----------------------------------------------------------------------------------------------------------

-- A copy of each campaign's grain state, for lists. The grain writes its own row.
-- version: the version of the state that the row was copied from. An older copy never replaces a newer one.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_campaign_list (
  slug       $key$  NOT NULL PRIMARY KEY,
  version    bigint NOT NULL,
  name       text   NOT NULL,
  capacity   integer,
  created_at bigint NOT NULL
);

-- A copy of each campaign's dates, place and time zone, so that lists need not activate a grain for each campaign.
-- revision: the revision of the entry rules that the row was copied from. details: the EventDetails as JSON.
-- day_ends: the local time at which a day ends in the main zone.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_campaign_details (
  campaign $key$  NOT NULL PRIMARY KEY,
  revision bigint NOT NULL,
  details  text   NOT NULL,
  day_ends text   NOT NULL DEFAULT '00:00:00'
);

-- Campaigns that were archived, anonymised or deleted, or that retention is about to anonymise. The row of a deleted
-- campaign stays, so that its slug is never used again.
-- stage: a CampaignStage. anonymise_at: the time that staff have been warned of.
-- log_cursor, change_cursor: the positions up to which tally_event and tally_certificate have been anonymised.
-- archived_at: when the campaign was archived, or NULL if it is not.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_campaign_lifecycle (
  campaign        $key$    NOT NULL PRIMARY KEY,
  stage           smallint NOT NULL,
  is_archived     boolean  NOT NULL,
  anonymise_at    bigint,
  postponed_until bigint,
  log_cursor      bigint   NOT NULL DEFAULT 0,
  change_cursor   bigint   NOT NULL DEFAULT 0,
  archived_at     bigint
);

-- generation: rises after a bulk erasure, so that phones replace their snapshots. A campaign without a row has 0.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_data_generation (
  campaign   $key$  NOT NULL PRIMARY KEY,
  generation bigint NOT NULL
);

-- The readiness findings that staff have accepted. fingerprint: a FindingFingerprint of the facts at that time.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_dismissed_finding (
  campaign    $key$ NOT NULL,
  finding_id  $key$ NOT NULL,
  fingerprint text  NOT NULL,
  PRIMARY KEY (campaign, finding_id)
);

-- The progress of each campaign's latest file import. The row outlives the process that ran the import.
-- id: identifies the import, so that an earlier one that is still running does not overwrite the progress.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_import (
  campaign       $key$  NOT NULL PRIMARY KEY,
  id             $uuid$ NOT NULL,
  row_count      bigint NOT NULL,
  processed_rows bigint NOT NULL,
  started_at     bigint NOT NULL,
  updated_at     bigint NOT NULL
);

-- Each campaign's latest import that changed something. state: an ImportState. settings: ImportedSettings as JSON.
-- resume_key: a keyed hash of the file, until the import has finished.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_import_journal (
  campaign   $key$    NOT NULL PRIMARY KEY,
  id         $uuid$   NOT NULL,
  started_at bigint   NOT NULL,
  state      smallint NOT NULL,
  settings   text     NOT NULL,
  resume_key text
);

-- certificates: the UUIDs of the tickets that one batch of an import was about to add, as a JSON array.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_import_batch (
  number       $id$,
  campaign     $key$  NOT NULL,
  import_id    $uuid$ NOT NULL,
  certificates text   NOT NULL
);

-- Certificates --------------------------------------------------------------------------------------------------------

-- change: the log position of the last change. version: when the QR code was signed, in seconds.
-- revision: the number of changes. Unlike version, it also rises when the QR code stays the same.
-- erased: the data, the metadata, the QR code text and the note have been removed permanently.
-- past_terms: JSON. The former type, validity, block and revocation, for offline scans that are uploaded late.
-- barcodes: JSON. The hashes of the barcodes that other ticket shops issued for this certificate.
-- import_baseline: JSON. Keyed hashes of the values that the last import read. The next import uses them to tell
-- changes in the file from changes made by staff.
-- A booking is the set of a campaign's certificates that have the same value in the column booking. Each of them has a
-- copy of the reference and the buyer, so that erasing a certificate leaves nothing behind. Missing details are NULL.
-- pass: JSON. The certificate's top-ups, renewals and period.
-- extra_entries: the sum of the top-ups, for readers and for retention.
-- deleted: the ticket should never have existed. Its row stays, revoked and erased, so that its code stays refused.
-- import_id, before_import: the import that changed the ticket, and the TicketBeforeImport as JSON. They are columns of
-- the ticket's row, so that the statement that erases a ticket also erases its old values.
-- is_self_cancelled: whether it was the attendee, and not staff, who had the ticket revoked.
-- holder_email: the holder's own address as TicketHolder reads it, or NULL. Tickets go to it, or else to buyer_email.
-- signed_until: the latest end of validity that the ticket has ever had. Scanners need the ticket until then, because
-- an old QR code would otherwise get in offline. It is the highest value if the ticket has ever had no session.
-- first_signed_until: the value at the time of issue. No snapshot can have left the ticket out before then.
-- is_from_desk: whether someone with only the desk role typed the name and the address. Emails do not quote that name.
-- ticket_id, holder_id, ordinal: the TicketLineage of a certificate that a replacement or a transfer created. A
-- ticket's first certificate has NULL in all three, and its own UUID is both IDs, so that an import writes nothing to
-- the index.
-- is_replacement_started: set before a replacement or a transfer revokes the certificate. The ticket keeps its place
-- until the next certificate is stored.
-- is_transfer_lost: TRUE if the next certificate was another person's and a restore has lost it, or else NULL.
-- has_own_document_id: the holder has a calendar UID and a Wallet serial that were derived from this later certificate,
-- and not from the holder's ID. See DocumentIdSql.
-- is_as_imported: the latest decision about the certificate was an import's, so an undo may take it back.
-- is_self_named: whether the name was typed on the ticket's own page. Such a name links it to no other ticket.
-- scope: a SessionScope. first_version: see CertificateInfo.FirstVersion.
-- withdrawn_at: when the ticket was revoked or blocked. NULL if it is valid, or if no time was recorded. A revoked or
-- blocked ticket without a time was expected at no session.
-- is_from_sign_up: the certificate's booking came from a sign-up. An erasure can remove both, so this is set before a
-- certificate is replaced and before its sign-up is erased. Until then, the sign-up itself shows the origin.
-- is_desk_walk_in: the desk issued the ticket for the running session. Those of readers are in tally_walk_in.
-- blocked_by: a BlockOrigin.
-- is_replacement_requested: set before a replacement or a transfer is decided, and never cleared. Without it, none can
-- be pending, so a bulk revocation need not ask the replacement's grain.
-- Owner: grains/Tallying/Ticketing
CREATE TABLE tally_certificate (
  certificate            $uuid$  NOT NULL PRIMARY KEY,
  campaign               $key$   NOT NULL,
  change                 bigint  NOT NULL,
  code                   $key$   NOT NULL,
  version                bigint  NOT NULL,
  revoked                boolean NOT NULL,
  validity_start         bigint,
  validity_end           bigint,
  data                   text    NOT NULL,
  metadata               text    NOT NULL,
  qr_text                text    NOT NULL,
  revision               bigint  NOT NULL DEFAULT 0,
  ticket_type            $key$,
  blocked                boolean NOT NULL DEFAULT FALSE,
  note                   text,
  past_terms             text,
  barcodes               text,
  erased                 boolean NOT NULL DEFAULT FALSE,
  import_baseline        text,
  booking                $uuid$,
  booking_reference      text,
  buyer_name             text,
  buyer_email            text,
  pass                   text,
  extra_entries          integer NOT NULL DEFAULT 0,
  deleted                boolean NOT NULL DEFAULT FALSE,
  import_id              $uuid$,
  before_import          text,
  is_self_cancelled      boolean NOT NULL DEFAULT FALSE,
  holder_email           text,
  session_id             $uuid$,
  signed_until           bigint  NOT NULL DEFAULT 9223372036854775807,
  first_signed_until     bigint  NOT NULL DEFAULT 9223372036854775807,
  is_from_desk           boolean NOT NULL DEFAULT FALSE,
  ticket_id              $uuid$,
  holder_id              $uuid$,
  ordinal                integer,
  is_replacement_started boolean NOT NULL DEFAULT FALSE,
  is_transfer_lost       boolean,
  has_own_document_id    boolean NOT NULL DEFAULT FALSE,
  is_as_imported         boolean NOT NULL DEFAULT FALSE,
  is_self_named          boolean NOT NULL DEFAULT FALSE,
  scope                  integer NOT NULL DEFAULT 0,
  first_version          bigint,
  withdrawn_at           bigint,
  is_from_sign_up        boolean NOT NULL DEFAULT FALSE,
  is_desk_walk_in        boolean NOT NULL DEFAULT FALSE,
  blocked_by             integer NOT NULL DEFAULT 0,
  is_replacement_requested boolean NOT NULL DEFAULT FALSE
);

CREATE UNIQUE INDEX tally_certificate_change ON tally_certificate (campaign, change);
CREATE INDEX tally_certificate_code ON tally_certificate (campaign, code);
-- Tells whether a cached snapshot is older than an erasure.
CREATE INDEX tally_certificate_erased ON tally_certificate (campaign, change) WHERE erased;
CREATE INDEX tally_certificate_booking ON tally_certificate (campaign, booking) WHERE booking IS NOT NULL;
CREATE INDEX tally_certificate_import ON tally_certificate (import_id) WHERE import_id IS NOT NULL;
-- With the further columns of these three, the tickets of sessions and the addresses of an event are counted from an
-- index alone.
CREATE INDEX tally_certificate_session ON tally_certificate (session_id, revoked, ticket_type)
  WHERE session_id IS NOT NULL;
-- Finds the tickets of an address. Queries must repeat the expression: see HolderStore.RecipientKeySql.
-- The conditions keep SQLite from choosing these two for a whole campaign, whose rows it would read in random order.
CREATE INDEX tally_certificate_recipient
  ON tally_certificate (campaign, lower(substr(coalesce(holder_email, buyer_email), 1, 254)), revoked, blocked, erased)
  WHERE lower(substr(coalesce(holder_email, buyer_email), 1, 254)) IS NOT NULL;
CREATE INDEX tally_certificate_no_recipient ON tally_certificate (campaign, revoked, blocked, erased)
  WHERE lower(substr(coalesce(holder_email, buyer_email), 1, 254)) IS NULL;
CREATE INDEX tally_certificate_signed ON tally_certificate (campaign, signed_until, change);
CREATE INDEX tally_certificate_ticket ON tally_certificate (ticket_id, ordinal) WHERE ticket_id IS NOT NULL;
-- A small import finds tickets by this key and by tally_attendee_reference. Queries must repeat the expressions: see
-- ImportTicketStore.
CREATE INDEX tally_certificate_identity
  ON tally_certificate (campaign, (CAST(import_baseline AS $json$) ->> 'identity'))
  WHERE import_baseline IS NOT NULL;
-- The tickets for every session hold places, and are told of changes.
CREATE INDEX tally_certificate_every_session ON tally_certificate (campaign) WHERE scope = 1;

-- Finds the last dated ticket. Queries must repeat the expression: see LinkDatesStore.
CREATE INDEX tally_certificate_dated ON tally_certificate (campaign, coalesce(validity_end, validity_start))
  WHERE coalesce(validity_end, validity_start) IS NOT NULL AND session_id IS NULL AND NOT revoked;

-- The index of tally_certificate.barcodes. It is written in the same transaction as that column, so its primary key
-- guarantees that a barcode belongs to one certificate of a campaign.
-- Owner: grains/Tallying/Ticketing
CREATE TABLE tally_barcode (
  campaign     $key$   NOT NULL,
  hash         $key$   NOT NULL,
  certificate  $uuid$  NOT NULL,
  is_guessable boolean NOT NULL,
  PRIMARY KEY (campaign, hash)
);

CREATE INDEX tally_barcode_certificate ON tally_barcode (certificate);
CREATE INDEX tally_barcode_guessable ON tally_barcode (campaign) WHERE is_guessable;

-- The certificates that readers added for visitors without a ticket. A row is written before its certificate.
-- reader_id: the reader's public ID. state: a WalkInState. has_mail: whether the row counts against the mail limit.
-- Owner: grains/Tallying/Ticketing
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

-- The valid tickets that a restore found in the replaced database, but not in the backup.
-- email: the attendee's address, or else the buyer's, or an empty string. listed_at: the time of the restore.
-- replaces: the backup's certificate that this one replaced, or NULL. is_transfer: whether that was another person's.
-- is_buyers_email: whether the address may be that of a buyer who is not the attendee.
-- Owner: grains/Tallying/Privacy
CREATE TABLE tally_lost_ticket (
  certificate     $uuid$  NOT NULL PRIMARY KEY,
  campaign        $key$   NOT NULL,
  name            text    NOT NULL,
  name_key        $key$   NOT NULL,
  email           text    NOT NULL,
  ticket_type     $key$,
  replaces        $uuid$,
  is_transfer     boolean NOT NULL,
  listed_at       bigint  NOT NULL,
  is_buyers_email boolean NOT NULL DEFAULT TRUE
);

CREATE INDEX tally_lost_ticket_campaign ON tally_lost_ticket (campaign, name_key);

-- A staff action on many tickets. command: a BulkCommand as JSON. dismissed: staff have seen the result.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_bulk_action (
  id           $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  command      text    NOT NULL,
  requested_at bigint  NOT NULL,
  finished_at  bigint,
  dismissed    boolean NOT NULL DEFAULT FALSE
);

CREATE INDEX tally_bulk_action_campaign ON tally_bulk_action (campaign, requested_at);

-- The tickets of one step of an action. items: a JSON array of BulkItem. total, pending: their counts.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_bulk_batch (
  number    $id$,
  campaign  $key$   NOT NULL,
  action_id $uuid$  NOT NULL,
  total     integer NOT NULL,
  pending   integer NOT NULL,
  items     text    NOT NULL
);

CREATE INDEX tally_bulk_batch_action ON tally_bulk_batch (action_id, number, pending, total);

-- Sessions and sign-ups -----------------------------------------------------------------------------------------------

-- The dates or time slots of an event. Only ScheduleGrain adds and changes rows.
-- places: NULL for no limit. revision: the number of times that the session was moved or called off.
-- The remaining columns describe the work that is left for the tickets of a session that was moved or called off.
-- follow_up_at: NULL for nothing, 0 for a first pass, or else when the pass is to be repeated.
-- follow_up_text: what the organiser adds to the email. It is cleared when the work is done.
-- is_notice_due: whether some people may not have been told of the last move.
-- former_starts_at, former_ends_at: the times before that move, which its email names.
-- series_id: NULL for a session that was added without a rule, until staff confirm one for it.
-- original_starts_at: the start that the series gave the session. is_edited: its times or places were changed since.
-- call_off_id: for sessions that were called off together, the ID of the first of them. They share one notice.
-- notifies_not_chosen: whether the notice of the last change is also for the tickets whose scope no one chose.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_session (
  id                  $uuid$  NOT NULL PRIMARY KEY,
  campaign            $key$   NOT NULL,
  starts_at           bigint  NOT NULL,
  ends_at             bigint  NOT NULL,
  places              integer,
  is_called_off       boolean NOT NULL DEFAULT FALSE,
  revision            integer NOT NULL DEFAULT 0,
  follow_up_at        bigint,
  follow_up_text      text,
  is_notice_due       boolean NOT NULL DEFAULT FALSE,
  former_starts_at    bigint,
  former_ends_at      bigint,
  series_id           $uuid$,
  original_starts_at  bigint,
  is_edited           boolean NOT NULL DEFAULT FALSE,
  call_off_id         $uuid$,
  notifies_not_chosen boolean NOT NULL DEFAULT FALSE
);

CREATE INDEX tally_session_start ON tally_session (campaign, starts_at, ends_at, id);
CREATE INDEX tally_session_end ON tally_session (campaign, ends_at);
-- People tell sessions apart by their times. This also makes adding them idempotent.
CREATE UNIQUE INDEX tally_session_times ON tally_session (campaign, starts_at, ends_at) WHERE NOT is_called_off;
CREATE INDEX tally_session_follow_up ON tally_session (campaign, follow_up_at) WHERE follow_up_at IS NOT NULL;
CREATE INDEX tally_session_series ON tally_session (campaign, series_id) WHERE series_id IS NOT NULL;
CREATE INDEX tally_session_call_off ON tally_session (call_off_id) WHERE call_off_id IS NOT NULL;

-- Which session was running at the past times that a later change of the sessions touched. See SessionRunStore.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_session_run (
  campaign   $key$  NOT NULL,
  session_id $uuid$ NOT NULL,
  starts_at  bigint NOT NULL,
  ends_at    bigint NOT NULL,
  PRIMARY KEY (campaign, ends_at)
);

-- The rules from which sessions were added. A row is deleted with the last of its sessions.
-- rule: the RepeatRule as JSON. places: those of a new session, or NULL for no limit.
-- last_original: the local time in ISO 8601 that the rule gave its last date. An extension begins after it.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_series (
  campaign      $key$  NOT NULL,
  id            $uuid$ NOT NULL,
  rule          text   NOT NULL,
  last_original $key$  NOT NULL,
  places        integer,
  PRIMARY KEY (campaign, id)
);

-- settings: the SignUpSettings as JSON. is_listed: whether the page is both published and listed.
-- site: the base address of links in emails.
-- event_start: the start of the event for which the opening and closing times were chosen.
-- version: a random value that each write of the grain replaces, on condition that it is still the one that was read.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_sign_up_page (
  campaign    $key$   NOT NULL PRIMARY KEY,
  version     $uuid$  NOT NULL,
  settings    text    NOT NULL,
  is_listed   boolean NOT NULL,
  site        text    NOT NULL,
  event_start bigint
);

-- The submitted forms. Only the grain adds and changes rows, but erasure and retention may delete any.
-- state: a SignUpState. due_at: when that state ends. queue_number: the order of the waiting list.
-- recipient: the normalised address. mailbox: a keyed hash of it without its plus tag.
-- caller: a keyed hash of the client's network, or an empty string after an hour.
-- answers: JSON. The questions as they were asked, with their answers. They are not copied to the tickets.
-- booking: the value of tally_certificate.booking that its tickets have or will have.
-- is_mail_due: the email about its state has yet to be requested.
-- A form has one row for each session that it asks for. session_id is NULL in an event without sessions.
-- form_id: the ID of the form's first row, or NULL in that row itself.
-- names: the names for the places, one on each line. Further places are nameless. It is emptied once the tickets have
-- the names, so that erasing a companion's ticket leaves no copy.
-- lost_tickets: the certificates of its address that were replaced since it was made, separated by spaces.
-- disclosed: JSON. The questions whose answers the desk and scanners may show, while the event shows that detail.
-- answered_for: the number of people on the form.
-- unpublished_change: identifies a change of the answers that has yet to reach the scanners' feed, or is NULL.
-- A row with a former session is a date change that is under way. It takes places in its session_id until its tickets
-- are there, and is then deleted. former_tickets: the UUIDs of their certificates, separated by spaces.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_sign_up (
  id                 $uuid$   NOT NULL PRIMARY KEY,
  campaign           $key$    NOT NULL,
  state              smallint NOT NULL,
  name               text     NOT NULL,
  name_key           $key$    NOT NULL,
  email              text     NOT NULL,
  recipient          $key$    NOT NULL,
  mailbox            $key$    NOT NULL,
  caller             $key$    NOT NULL,
  ticket_type        $key$,
  places             integer  NOT NULL,
  answers            text     NOT NULL,
  language           text,
  booking            $uuid$   NOT NULL,
  created_at         bigint   NOT NULL,
  due_at             bigint,
  queue_number       bigint   NOT NULL DEFAULT 0,
  is_mail_due        boolean  NOT NULL DEFAULT FALSE,
  session_id         $uuid$,
  form_id            $uuid$,
  names              text     NOT NULL DEFAULT '',
  lost_tickets       text     NOT NULL DEFAULT '',
  disclosed          text     NOT NULL DEFAULT '[]',
  unpublished_change $uuid$,
  former_session_id  $uuid$,
  former_tickets     text     NOT NULL DEFAULT '',
  answered_for       integer  NOT NULL DEFAULT 1
);

CREATE INDEX tally_sign_up_state ON tally_sign_up (campaign, state, queue_number);
CREATE INDEX tally_sign_up_mailbox ON tally_sign_up (campaign, mailbox, state);
CREATE INDEX tally_sign_up_booking ON tally_sign_up (campaign, booking);
CREATE INDEX tally_sign_up_active ON tally_sign_up (campaign) WHERE state < 5 OR caller <> '';
CREATE INDEX tally_sign_up_session ON tally_sign_up (session_id, state, queue_number) WHERE session_id IS NOT NULL;
CREATE INDEX tally_sign_up_form ON tally_sign_up (form_id) WHERE form_id IS NOT NULL;
CREATE INDEX tally_sign_up_unpublished ON tally_sign_up (campaign) WHERE unpublished_change IS NOT NULL;

-- The emails that the public forms caused during the last day. See MailboxQuotaStore.
-- mailbox, mail, reserve: hashes. reset_key: the key in the email with which its recipient resets the count.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_mailbox_quota (
  mailbox    $key$  NOT NULL,
  mail       $key$  NOT NULL,
  campaign   $key$  NOT NULL,
  reserve    $key$  NOT NULL,
  reset_key  $uuid$ NOT NULL,
  created_at bigint NOT NULL,
  PRIMARY KEY (mailbox, mail)
);

CREATE UNIQUE INDEX tally_mailbox_quota_key ON tally_mailbox_quota (reset_key);

-- Shops ---------------------------------------------------------------------------------------------------------------

-- The campaigns that follow a shop's event. source: a ShopLink.Source. The token and the cursors are grain state.
-- Owner: grains/Tallying/Ticketing
CREATE TABLE tally_shop (
  campaign $key$ NOT NULL PRIMARY KEY,
  source   $key$ NOT NULL
);

-- The certificate of each ticket of a shop. A row is written before its certificate, and outlives the connection.
-- certificate: the first one. Its TicketLineage leads to the current one.
-- is_adopted: the certificate existed before, for example from an import.
-- baseline: the keyed hashes of a ShopBaseline. person: those of personal details, or NULL after an erasure.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_shop_ticket (
  campaign    $key$   NOT NULL,
  source      $key$   NOT NULL,
  ticket_id   $key$   NOT NULL,
  certificate $uuid$  NOT NULL,
  is_adopted  boolean NOT NULL,
  baseline    text    NOT NULL,
  person      text,
  PRIMARY KEY (campaign, source, ticket_id)
);

CREATE INDEX tally_shop_ticket_certificate ON tally_shop_ticket (certificate);

-- The orders that could not be applied in full. kind: a ShopProblemKind.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_shop_problem (
  campaign   $key$    NOT NULL,
  order_code $key$    NOT NULL,
  kind       smallint NOT NULL,
  PRIMARY KEY (campaign, order_code)
);

-- What a shop's check-in list knows of each of our entries and exits. Scans do not write this table.
-- list: the list's ID from ShopReaders. event_id, certificate: those of the original scan, not of a copy.
-- state: a ShopScanState. device: the shop's device that holds the scan. Only that one can annul it.
-- Owner: grains/Tallying/Sources
CREATE TABLE tally_shop_scan (
  campaign    $key$    NOT NULL,
  event_id    $uuid$   NOT NULL,
  list        $uuid$   NOT NULL,
  ticket_id   $key$    NOT NULL,
  certificate $uuid$   NOT NULL,
  is_exit     boolean  NOT NULL,
  time        bigint   NOT NULL,
  state       smallint NOT NULL,
  device      text,
  undone_at   bigint,
  attempts    integer  NOT NULL,
  retry_at    bigint,
  PRIMARY KEY (campaign, event_id, list)
);

CREATE INDEX tally_shop_scan_waiting ON tally_shop_scan (list, attempts, time) WHERE state <= 1;
CREATE INDEX tally_shop_scan_open ON tally_shop_scan (list, state) WHERE state <= 3;

-- Ticket emails -------------------------------------------------------------------------------------------------------

-- The template of a campaign's ticket email. site: the base address of the link in the email.
-- language: of the texts around the organiser's message. NULL stands for Public:Language.
-- revision: rises whenever the campaign's rows in tally_outbox change. revised_at: when it last rose.
-- Owner: grains/Tallying/Outbox
CREATE TABLE tally_letter (
  campaign   $key$  NOT NULL PRIMARY KEY,
  subject    text   NOT NULL,
  body       text   NOT NULL,
  site       text   NOT NULL,
  language   text,
  revision   bigint NOT NULL DEFAULT 0,
  revised_at bigint NOT NULL DEFAULT 0
);

-- What staff wrote to attendees. state: a MessageState. audience: a MessageAudience as JSON, without its search words.
-- fingerprint: a hash of the request, which tells a retry from another message with the same ID.
-- is_for_inside: a message to the attendees who are inside also reaches those whose ticket is revoked or blocked.
-- A notice is a message that the schedule causes. notice: a ScheduleNoticeKind, or NULL for a message from staff.
-- session_id, revision: the session that it is about, or NULL for the whole event, and that session's revision.
-- expires_at: the time from which it is no longer sent, or NULL.
-- Owner: grains/Tallying/Outbox
CREATE TABLE tally_message (
  id             $uuid$   NOT NULL PRIMARY KEY,
  campaign       $key$    NOT NULL,
  subject        text     NOT NULL,
  body           text     NOT NULL,
  site           text     NOT NULL,
  language       text,
  audience       text     NOT NULL,
  is_for_blocked boolean  NOT NULL,
  fingerprint    text     NOT NULL,
  state          smallint NOT NULL,
  created_at     bigint   NOT NULL,
  is_for_inside  boolean  NOT NULL DEFAULT false,
  notice         smallint,
  session_id     $uuid$,
  revision       integer,
  expires_at     bigint
);

CREATE INDEX tally_message_campaign ON tally_message (campaign, created_at);

-- The emails to attendees: one row for each ticket's latest ticket email, and one for each ticket that a message was
-- written to. The rows of one mailing and recipient share an email.
-- message: the row of tally_message, or NULL for a ticket email. state: an OutboxState.
-- address: the certificate's recipient when the email was requested.
-- recipient: the normalised address, or an empty string if it is invalid.
-- mail: the ID of the row in the table mail, which this row outlives, or an empty string.
-- is_awaited: whether a person is waiting for the email, which then overtakes mailings.
-- The columns from name_key to former_times are used only by ticket emails.
-- language: the attendee's own language, or NULL for that of the template.
-- ticket_change: the certificate's change when the email was written.
-- times: the fingerprint of the ticket's times in the latest email.
-- sent_times: the same for the last email that reached this address, or NULL if none did.
-- former_times: the last sent_times, which is kept when the address changes.
-- is_sign_up: whether the row is for a party on the waiting list. certificate then has the ID of its sign-up.
-- confirmed_language: that of the confirmed sign-up that a ticket came from, which the address's later emails follow.
-- The column "language" applies to one email only, because anyone can ask for an address's lost tickets.
-- notice_session_id: the session of the ticket or the party when a notice was requested, or NULL for the message's.
-- is_expected: whether the ticket has no session, and gets the notice because its holder is expected.
-- Owner: grains/Tallying/Outbox
CREATE TABLE tally_outbox (
  id                 $id$,
  campaign           $key$    NOT NULL,
  message            $uuid$,
  certificate        $uuid$   NOT NULL,
  address            text     NOT NULL,
  recipient          $key$    NOT NULL,
  state              smallint NOT NULL,
  mail               $key$    NOT NULL DEFAULT '',
  error              text,
  is_awaited         boolean  NOT NULL,
  name_key           $key$    NOT NULL DEFAULT '',
  language           text,
  ticket_change      bigint,
  times              text,
  sent_times         text,
  former_times       text,
  is_sign_up         boolean  NOT NULL DEFAULT FALSE,
  confirmed_language text,
  notice_session_id  $uuid$,
  is_expected        boolean  NOT NULL DEFAULT FALSE
);

CREATE UNIQUE INDEX tally_outbox_certificate ON tally_outbox (certificate, message);
CREATE UNIQUE INDEX tally_outbox_ticket ON tally_outbox (certificate) WHERE message IS NULL;
CREATE INDEX tally_outbox_name ON tally_outbox (campaign, name_key, certificate) WHERE message IS NULL;
CREATE INDEX tally_outbox_tickets ON tally_outbox (state, campaign, recipient) WHERE message IS NULL;
CREATE INDEX tally_outbox_messages ON tally_outbox (message, state, recipient) WHERE message IS NOT NULL;
CREATE INDEX tally_outbox_queued ON tally_outbox (state, mail) WHERE state = 1;
CREATE INDEX tally_outbox_awaited ON tally_outbox (state, is_awaited) WHERE is_awaited = TRUE;
CREATE INDEX tally_outbox_languages ON tally_outbox (campaign, recipient, id) WHERE confirmed_language <> '';

-- The email that tells a holder that a pass expires. See ExpiryReminderTable.
-- key: the campaign and the holder's ID. ends: the last day. day: when the email is due or, once it is queued, when
-- that happened. state: an ExpiryReminderState. Once it is sent, address and mail_id are NULL.
-- Owner: grains/Tallying/Mail
CREATE TABLE tally_pass_reminder (
  key     $key$    NOT NULL,
  ends    integer  NOT NULL,
  day     integer  NOT NULL,
  state   smallint NOT NULL,
  address text,
  mail_id $key$,
  PRIMARY KEY (key, ends)
);

-- Whether a campaign's reminders are sent, and what they say about renewing. name: the campaign.
-- last_run: the day of the last daily run, as the number of days since 1 January of the year 1.
-- Owner: grains/Tallying/Mail
CREATE TABLE tally_pass_reminder_setting (
  name         $key$   NOT NULL PRIMARY KEY,
  is_enabled   boolean NOT NULL,
  instructions text    NOT NULL,
  last_run     integer NOT NULL DEFAULT 0
);

-- Readers -------------------------------------------------------------------------------------------------------------

-- A copy of each reader's grain state, like tally_campaign_list. settings: the ReaderInfo as JSON.
-- Owner: grains/Tallying/Events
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
-- Owner: grains/Tallying/Events
CREATE TABLE tally_reader (
  reader              $uuid$ NOT NULL PRIMARY KEY,
  synced_at           bigint NOT NULL,
  synced_before_epoch bigint
);

-- The last contact with each reader's page. unsent: the number of scans that it still held, if it reported that.
-- device: the random ID of the device that last synced with the reader's link, or NULL if it sent no receipt.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_contact (
  campaign $key$   NOT NULL,
  reader   $uuid$  NOT NULL,
  seen_at  bigint  NOT NULL,
  unsent   integer,
  device   $uuid$,
  PRIMARY KEY (campaign, reader)
);

-- The last epoch in which a reader sent its recent scans again.
-- recovered: how many of them were missing from the log. is_complete: whether it has sent all of them.
-- Owner: grains/Tallying/Doors
CREATE TABLE tally_recovery (
  reader      $uuid$  NOT NULL PRIMARY KEY,
  epoch       $uuid$  NOT NULL,
  recovered   integer NOT NULL,
  is_complete boolean NOT NULL
);

-- Readers that scanned faster than people can walk. A reader has at most one row, which is shown for 24 hours.
-- reader_id: the reader's public ID.
-- Owner: grains/Tallying/Doors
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
-- is_late: TRUE if the scan arrived too late to move the end of its reader's link, or else NULL.
-- actor: JSON. Who made an event that no reader made, or NULL.
-- session_id: see Scan.SessionId.
-- Owner: grains/Tallying/Events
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
  is_late       boolean,
  actor         text,
  session_id    $uuid$,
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
-- Owner: grains/Tallying/Attendees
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
  gate         text,
  session_id   $uuid$
);

-- Covering indexes for searches, filters and totals, in the two sort orders.
CREATE INDEX tally_attendee_name ON tally_attendee (
  campaign, name_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);
CREATE INDEX tally_attendee_surname ON tally_attendee (
  campaign, surname_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);
CREATE INDEX tally_attendee_arrival ON tally_attendee (campaign, first_entry) WHERE first_entry IS NOT NULL;
-- A covering index for the export of the attendees who came, which is sorted by surname.
CREATE INDEX tally_attendee_export ON tally_attendee (
  campaign, surname_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, gate)
  WHERE first_entry IS NOT NULL;
CREATE INDEX tally_attendee_session ON tally_attendee (campaign, session_id, name_key, certificate)
  WHERE session_id IS NOT NULL;
-- Lists and exports are sorted by surname. Without this index, SQLite reads a session's attendees from the one that
-- covers the whole event.
CREATE INDEX tally_attendee_session_surname ON tally_attendee (campaign, session_id, surname_key, certificate)
  WHERE session_id IS NOT NULL;
-- See tally_certificate_identity.
CREATE INDEX tally_attendee_reference ON tally_attendee (campaign, ltrim(reference, '0')) WHERE reference IS NOT NULL;

-- The dates that staff have ticked in the register. The audit log says who did, and no door or count reads them.
-- holder_id: see TicketLineage. day: the number of days since 1 January of the year 1.
-- session_id: the session that was ticked, or the nil UUID for the day itself.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_tick (
  holder_id  $uuid$  NOT NULL,
  day        integer NOT NULL,
  session_id $uuid$  NOT NULL,
  campaign   $key$   NOT NULL,
  ticked_at  bigint  NOT NULL,
  PRIMARY KEY (holder_id, day, session_id)
);

CREATE INDEX tally_tick_campaign ON tally_tick (campaign, day);

-- The admitted entries that were not undone. A row has a time instead of a day, so that changing the event's time zone
-- or the end of a zone's day needs no new indexing. The columns from ticket_type to blocked repeat the attendee's, to
-- avoid a join. session_id: see Scan.SessionId. is_irregular: see IrregularEntry.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_entry (
  event_id     $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  certificate  $uuid$  NOT NULL,
  zone         $key$   NOT NULL,
  time         bigint  NOT NULL,
  gate         text,
  ticket_type  $key$,
  valid_from   bigint  NOT NULL,
  valid_until  bigint  NOT NULL,
  revoked      boolean NOT NULL,
  blocked      boolean NOT NULL DEFAULT FALSE,
  session_id   $uuid$,
  is_irregular boolean NOT NULL DEFAULT FALSE
);

CREATE INDEX tally_entry_irregular ON tally_entry (campaign, time) WHERE is_irregular;
CREATE INDEX tally_entry_attendee ON tally_entry (certificate, time, event_id, zone);
CREATE INDEX tally_entry_zone ON tally_entry (
  campaign, zone, time, ticket_type, valid_from, valid_until, revoked, blocked, certificate);

-- The zones in which an attendee's last passage is an entry. inside_until: the time of the automatic check-out, or the
-- latest possible time. Queries compare it with the current time, so a check-out needs no write.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_stay (
  certificate  $uuid$ NOT NULL,
  zone         $key$  NOT NULL,
  inside_until bigint NOT NULL,
  PRIMARY KEY (certificate, zone)
);

-- event_id: the entry that should have been refused. reason: the refusal that it should have received (ScanAnswer).
-- first_reader_name, first_time: the earlier entry of a duplicate, as known when the conflict was indexed.
-- Owner: grains/Tallying/Attendees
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
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_attendee_cursor (
  campaign $key$  NOT NULL PRIMARY KEY,
  change   bigint NOT NULL,
  place    bigint NOT NULL
);

-- Visits --------------------------------------------------------------------------------------------------------------

-- The check-ins and ticks that the totals count, with what was true when each was first counted. See ArrivalLedger.
-- The key has no event ID, because a replacement copies a ticket's scans under new IDs.
-- zone, time: those of the check-ins. A tick has an empty zone, and its day number as the time.
-- day: the number of days since 1 January of the year 1. certificate: one of those of the holder who came.
-- ticket_type: an empty string for none. amount: the number of check-ins, or 1 for a tick.
-- former: the amount that the totals have. It is NULL except within the transaction that changes the amount.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_arrival (
  ticket_id   $uuid$  NOT NULL,
  zone        $key$   NOT NULL,
  time        bigint  NOT NULL,
  campaign    $key$   NOT NULL,
  day         integer NOT NULL,
  certificate $uuid$  NOT NULL,
  ticket_type $key$   NOT NULL,
  amount      integer NOT NULL,
  former      integer,
  PRIMARY KEY (ticket_id, zone, time)
);

CREATE INDEX tally_arrival_ticket ON tally_arrival (campaign, day, ticket_id);
CREATE INDEX tally_arrival_changed ON tally_arrival (former) WHERE former IS NOT NULL;

-- The sums of tally_arrival, which outlive its rows. The total is added minus removed. Neither ever falls, so they
-- also tell how much has changed since a row of tally_visitor_count was stored.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_arrival_total (
  campaign    $key$   NOT NULL,
  day         integer NOT NULL,
  zone        $key$   NOT NULL,
  ticket_type $key$   NOT NULL,
  added       bigint  NOT NULL,
  removed     bigint  NOT NULL,
  PRIMARY KEY (campaign, day, zone, ticket_type)
);

-- The distinct visitors of each finished day, month and year, and of the whole of an anonymised event.
-- added, removed: the period's sums in tally_arrival_total at the time. counts: the VisitorCounts as JSON.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_visitor_count (
  campaign  $key$   NOT NULL,
  first_day integer NOT NULL,
  last_day  integer NOT NULL,
  added     bigint  NOT NULL,
  removed   bigint  NOT NULL,
  counts    text    NOT NULL,
  PRIMARY KEY (campaign, first_day, last_day)
);

-- The figures that a date of the register had before retention deleted scans or ticks of that date or a later one.
-- session_id: the session, or the nil UUID for the day itself.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_date_figure (
  campaign   $key$   NOT NULL,
  day        integer NOT NULL,
  session_id $uuid$  NOT NULL,
  expected   integer NOT NULL,
  arrived    integer NOT NULL,
  PRIMARY KEY (campaign, day, session_id)
);

-- The counter that orders the changes of tally_certificate.
INSERT INTO log_head (name, place, previous) VALUES ('certificates', 0, 0);
