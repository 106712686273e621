-- The tables that all modules share.
--
-- This script and those of the modules run on both SQLite and PostgreSQL. Variables stand for the types that differ: $id$ is a
-- generated primary key, $key$ is text that is compared byte by byte whatever the database's collation, $uuid$ is a
-- UUID and $bytes$ is binary data. Unless a comment says otherwise, times are 100 ns ticks since the Unix epoch.
-- The line above each table names the folder whose code may write it. TableOwnerTests checks that.

-- Storage -------------------------------------------------------------------------------------------------------------

-- The counters that assign log positions, in microseconds since the Unix epoch. A writer locks the row until it
-- commits, so positions follow commit order. See LogPositionCounter and PartitionedLog.
-- place: the last assigned position. previous: its value before the last write.
-- The row 'log' orders all partitions on SQLite. On PostgreSQL, it is the floor of their rows, 'log:' and the name.
-- Owner: infrastructure/Storage
CREATE TABLE log_head (
  name     $key$  NOT NULL PRIMARY KEY,
  place    bigint NOT NULL,
  previous bigint NOT NULL
);

INSERT INTO log_head (name, place, previous) VALUES ('log', 0, 0), ('audit', 0, 0);

-- Each row is a point at which the database may have lost its newest writes, such as a failover or a restore. The row
-- with the highest number is the current epoch. A database without rows is in its initial epoch.
-- id: random, because restoring the same backup twice gives the same number twice. reason: an EpochReason.
-- survived_until: the time up to which the data is known to have survived, or NULL.
-- is_unconfirmed: writes may be lost, and no administrator has confirmed seeing that.
-- report: the RestoreReport as JSON, if the command restore began the epoch.
-- Owner: infrastructure/Storage
CREATE TABLE storage_epoch (
  number         integer NOT NULL PRIMARY KEY,
  id             $uuid$  NOT NULL,
  started_at     bigint  NOT NULL,
  reason         integer NOT NULL,
  survived_until bigint,
  is_unconfirmed boolean NOT NULL DEFAULT FALSE,
  report         text
);

-- The health check writes and deletes a row to find out whether the disk has free space.
-- Owner: infrastructure/Storage
CREATE TABLE probe (
  content $bytes$ NOT NULL
);

-- Settings ------------------------------------------------------------------------------------------------------------

-- Values that the program generates and keeps, such as keys.
-- Owner: infrastructure/Storage
CREATE TABLE setting (
  name  $key$   NOT NULL PRIMARY KEY,
  value $bytes$ NOT NULL
);

-- What administrators set in the console: the profile, the logo, the mail server and one row for each module.
-- version: a random text that changes with each write. secret: encrypted if Secrets:Key is set.
-- Owner: infrastructure/Organisations
CREATE TABLE organisation_setting (
  name    $key$   NOT NULL PRIMARY KEY,
  version text    NOT NULL,
  secret  text,
  value   $bytes$ NOT NULL
);

-- What staff chose in the latest imports of a list, as a JSON array of RememberedImport, newest first.
-- campaign: the campaign that owns the list, or an empty string.
-- Owner: infrastructure/Importing
CREATE TABLE import_choices (
  campaign   $key$  NOT NULL,
  kind       $key$  NOT NULL,
  choices    text   NOT NULL,
  updated_at bigint NOT NULL,
  PRIMARY KEY (campaign, kind)
);

-- Processes and jobs --------------------------------------------------------------------------------------------------

-- The heartbeat of each process of a cluster. info, settings: JSON, without secrets.
-- Owner: infrastructure/Operations
CREATE TABLE cluster_process (
  name     $key$  NOT NULL PRIMARY KEY,
  seen_at  bigint NOT NULL,
  info     text   NOT NULL,
  settings text   NOT NULL
);

-- The history of the status page. kind: a hash of the message without its values. seen_at: the end, if it has ended.
-- message: JSON, in each language.
-- Owner: grains/Platform/Operations
CREATE TABLE finding_period (
  kind       $key$   NOT NULL,
  started_at bigint  NOT NULL,
  seen_at    bigint  NOT NULL,
  has_ended  boolean NOT NULL,
  subject    text    NOT NULL,
  is_error   boolean NOT NULL,
  message    text    NOT NULL,
  detail     text,
  PRIMARY KEY (kind, started_at)
);

-- Leases for work that only one process of a cluster may do at a time.
-- Owner: infrastructure/Storage
CREATE TABLE lease (
  name   $key$  NOT NULL PRIMARY KEY,
  holder text   NOT NULL,
  until  bigint NOT NULL
);

-- When the last successful run of each recurring job started. job: the name of its class.
-- Owner: infrastructure/Jobs
CREATE TABLE job_run (
  job        $key$  NOT NULL PRIMARY KEY,
  started_at bigint NOT NULL
);

-- API keys ------------------------------------------------------------------------------------------------------------

-- scopes: separated by spaces. used_for: the method and route template of the last request.
-- orig, signing_secret: for a key that signs URLs, its owner's host name and the HMAC secret.
-- Owner: infrastructure/Storage/Security
CREATE TABLE api_token (
  id             $key$   NOT NULL PRIMARY KEY,
  name           text    NOT NULL,
  scopes         text    NOT NULL,
  hash           $bytes$ NOT NULL UNIQUE,
  created_at     bigint  NOT NULL,
  created_by     text,
  expires_at     bigint,
  revoked_at     bigint,
  used_at        bigint,
  used_for       text,
  orig           $key$,
  signing_secret text
);

-- The nonces of the signed URLs that were accepted.
-- Owner: infrastructure/Storage/Security
CREATE TABLE used_nonce (
  orig       $key$  NOT NULL,
  nonce      $key$  NOT NULL,
  expires_at bigint NOT NULL,
  PRIMARY KEY (orig, nonce)
);

-- Staff accounts and sessions -----------------------------------------------------------------------------------------

-- password_hash: NULL until the invitation is accepted. stamp: changes when the account's sessions must end.
-- roles: a JSON array of RoleAssignment. is_admin: whether they include an admin role that does not expire.
-- admin_until: when the last admin role ends. It is in the past if there is none.
-- former_roles: a JSON array of the names of the roles that were taken away at some time.
-- mail_failed: whether the email with the latest link that an administrator issued has failed.
-- Owner: infrastructure/Storage/Security
CREATE TABLE staff_account (
  id             $key$   NOT NULL PRIMARY KEY,
  email          text    NOT NULL,
  email_key      $key$   NOT NULL UNIQUE,
  name           text    NOT NULL,
  name_key       text    NOT NULL,
  roles          text    NOT NULL,
  is_admin       boolean NOT NULL,
  admin_until    bigint  NOT NULL,
  password_hash  text,
  stamp          text    NOT NULL,
  failures       integer NOT NULL DEFAULT 0,
  locked_until   bigint,
  created_at     bigint  NOT NULL,
  invited_at     bigint  NOT NULL,
  signed_in_at   bigint,
  deactivated_at bigint,
  former_roles   text    NOT NULL DEFAULT '[]',
  mail_failed    boolean NOT NULL DEFAULT FALSE
);

-- Keyed hashes of the addresses of deleted accounts, so that emails for staff do not resume with the deletion.
-- Owner: infrastructure/Storage/Security
CREATE TABLE former_staff (
  address_hash $key$ NOT NULL PRIMARY KEY
);

-- One-time links that set a password. account_id: empty for a link that creates the first administrator.
-- issued_by: the ID of the administrator's account, API key or OpenID Connect user. Empty if none issued the link.
-- Owner: infrastructure/Storage/Security
CREATE TABLE staff_link (
  hash       $bytes$ NOT NULL PRIMARY KEY,
  account_id $key$   NOT NULL,
  issued_by  $key$   NOT NULL DEFAULT '',
  created_at bigint  NOT NULL,
  expires_at bigint  NOT NULL
);

CREATE INDEX staff_link_account ON staff_link (account_id);

-- id: the SHA-256 of the credential ID, in hexadecimal. credential: the public key and its counter, as JSON.
-- Owner: infrastructure/Storage/Security
CREATE TABLE staff_passkey (
  id         $key$  NOT NULL PRIMARY KEY,
  account_id $key$  NOT NULL,
  name       text   NOT NULL,
  credential text   NOT NULL,
  created_at bigint NOT NULL,
  used_at    bigint
);

CREATE INDEX staff_passkey_account ON staff_passkey (account_id);

-- Passkey challenges that have not been answered yet. account_id: empty for a sign-in.
-- Owner: infrastructure/Storage/Security
CREATE TABLE staff_challenge (
  id         $key$  NOT NULL PRIMARY KEY,
  account_id $key$  NOT NULL,
  state      text   NOT NULL,
  expires_at bigint NOT NULL
);

CREATE INDEX staff_challenge_expiry ON staff_challenge (expires_at);
CREATE INDEX staff_challenge_account ON staff_challenge (account_id, expires_at);

-- hash: the hash of the session cookie. subject: the ID of the account, the API key or the OpenID Connect user.
-- idle_expires_at: when the session ends unless its user is active.
-- account_stamp: the account's stamp at sign-in. NULL for API keys and OpenID Connect.
-- id_token, provider_sid, auth_time: for OpenID Connect, the ID token and its claims sid and auth_time (in seconds).
-- started_at, address, browser: help users to recognise their sessions.
-- Owner: infrastructure/Storage/Security
CREATE TABLE console_session (
  id              $key$   NOT NULL PRIMARY KEY,
  hash            $bytes$ NOT NULL UNIQUE,
  subject         $key$   NOT NULL,
  name            text    NOT NULL,
  scopes          text    NOT NULL,
  expires_at      bigint  NOT NULL,
  idle_expires_at bigint,
  account_stamp   text,
  id_token        text,
  provider_sid    text,
  auth_time       bigint,
  started_at      bigint,
  address         text,
  browser         text
);

-- The OpenID Connect logins that have opened a session. A row outlives its session, so that no login is used twice.
-- Owner: infrastructure/Storage/Security
CREATE TABLE used_login (
  subject    $key$  NOT NULL,
  auth_time  bigint NOT NULL,
  expires_at bigint NOT NULL,
  PRIMARY KEY (subject, auth_time)
);

-- Audit log -----------------------------------------------------------------------------------------------------------

-- Security-relevant actions and attempts. id: the log position. who: the caller's name and ID.
-- address: the caller's IP address. what: the action. about: its object.
-- written_at: the time in microseconds since the Unix epoch. It is never after the log position. Positions cannot go
-- back, so after a clock that was ahead, they no longer tell the time.
-- action: the code of an AuditAction.
-- actor_id: the ID of the caller, or empty. repeats: the number of events that a summary row counts, or 0.
-- details: the AuditParts that the console shows in place of "about", as JSON, or NULL.
-- Owner: infrastructure/Storage/Security
CREATE TABLE audit_event (
  id         bigint NOT NULL PRIMARY KEY,
  who        text   NOT NULL,
  address    text   NOT NULL,
  what       text   NOT NULL,
  about      text   NOT NULL,
  outcome    text   NOT NULL,
  written_at bigint NOT NULL DEFAULT 0,
  action     text   NOT NULL DEFAULT '',
  actor_id   $key$  NOT NULL DEFAULT '',
  repeats    bigint NOT NULL DEFAULT 0,
  details    text
);

-- An erasure finds its events through this index and audit_subject_key.
CREATE INDEX audit_event_actor ON audit_event (actor_id, id);
CREATE INDEX audit_event_written ON audit_event (written_at);

-- What each audit event concerns. See AuditSubject. ordinal: the order within the event.
-- Owner: infrastructure/Storage/Security
CREATE TABLE audit_subject (
  event_id   bigint  NOT NULL,
  ordinal    integer NOT NULL,
  kind       $key$   NOT NULL,
  subject_id $key$   NOT NULL,
  name       text    NOT NULL,
  PRIMARY KEY (event_id, ordinal)
);

CREATE INDEX audit_subject_key ON audit_subject (kind, lower(subject_id), event_id);

-- Mail ----------------------------------------------------------------------------------------------------------------

-- The outgoing queue. A finished row stays for a while, so that the same ID is not sent twice.
-- state: 1 queued, 2 sent, 3 failed, or 4 for the tombstone of an erased row.
-- expires_at: when an email becomes useless, or NULL. Such an email is sent first, and its row is deleted afterwards.
-- mailing: the mailing that the email is part of, or an empty string if a person is waiting for it.
-- faults: how often the mail server refused the email without clearly blaming it.
-- held_since: when a fault of the installation first held the email back. Its retention period starts then.
-- is_held: whether the email is waiting after such a fault, so that resuming may make it due.
-- Owner: infrastructure/Mail
CREATE TABLE mail (
  id              $key$    NOT NULL PRIMARY KEY,
  state           smallint NOT NULL,
  tries           integer  NOT NULL,
  next_attempt_at bigint   NOT NULL,
  last_error      text,
  payload         $bytes$  NOT NULL,
  expires_at      bigint,
  mailing         $key$    NOT NULL DEFAULT '',
  faults          integer  NOT NULL DEFAULT 0,
  held_since      bigint,
  is_held         boolean  NOT NULL DEFAULT FALSE
);

CREATE INDEX mail_queued ON mail (next_attempt_at) WHERE state = 1;
CREATE INDEX mail_done ON mail (next_attempt_at) WHERE state <> 1;
-- Each lane of the mail queue has an index with only its own emails, in sending order. Otherwise, a claim reads every
-- queued email that expires, and sorts those that expire at the same time.
CREATE INDEX mail_turns ON mail (mailing, next_attempt_at, id) WHERE state = 1 AND expires_at IS NULL;
CREATE INDEX mail_expiring ON mail (state, expires_at, id) WHERE expires_at IS NOT NULL;

-- Webhooks ------------------------------------------------------------------------------------------------------------

-- events: the event types, separated by spaces. site: the installation's address, for the link in the failure email.
-- previous_secret: also signs events for a while after the secret was replaced.
-- version: counts the changes made by staff. failures: the number of consecutive failed attempts.
-- Owner: grains/Platform/Webhooks
CREATE TABLE webhook (
  id                         $key$   NOT NULL PRIMARY KEY,
  name                       text    NOT NULL,
  url                        text    NOT NULL,
  events                     text    NOT NULL,
  email                      text    NOT NULL,
  site                       text    NOT NULL,
  secret                     text    NOT NULL,
  previous_secret            text,
  previous_secret_expires_at bigint,
  enabled                    boolean NOT NULL DEFAULT TRUE,
  version                    integer NOT NULL DEFAULT 0,
  failures                   integer NOT NULL DEFAULT 0,
  retry_at                   bigint
);

-- The log position up to which a campaign's scans are queued for a webhook.
-- Owner: grains/Platform/Webhooks
CREATE TABLE webhook_cursor (
  hook     $key$  NOT NULL,
  campaign $key$  NOT NULL,
  place    bigint NOT NULL,
  PRIMARY KEY (hook, campaign)
);

-- One event for one webhook. state: 0 waiting, 1 delivered, 2 skipped.
-- answer: the result of the last attempt, as an HTTP status or an error code.
-- open_items: the number of its records while it can still be joined with the next events, or else 0.
-- Owner: grains/Platform/Webhooks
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
  answer       text,
  open_items   integer  NOT NULL DEFAULT 0
);

CREATE UNIQUE INDEX webhook_delivery_id ON webhook_delivery (hook, id);
CREATE INDEX webhook_delivery_list ON webhook_delivery (hook, at, place);
CREATE INDEX webhook_delivery_waiting ON webhook_delivery (hook, state, at, place) WHERE state = 0;

-- Totals --------------------------------------------------------------------------------------------------------------

-- What happened on each day, for good. It has no personal data. See Totals. day: counted from 0001-01-01.
-- Owner: infrastructure/Storage
CREATE TABLE total (
  measure   $key$   NOT NULL,
  day       integer NOT NULL,
  dimension $key$   NOT NULL,
  amount    bigint  NOT NULL,
  PRIMARY KEY (measure, day, dimension)
);

-- What each record that still exists adds to the totals, so that a correction can take it back.
-- Owner: infrastructure/Storage
CREATE TABLE fact (
  source    $key$   NOT NULL,
  measure   $key$   NOT NULL,
  dimension $key$   NOT NULL,
  at        bigint  NOT NULL,
  day       integer NOT NULL,
  amount    bigint  NOT NULL,
  PRIMARY KEY (source, measure, dimension, at)
);

-- The last name of each dimension of the totals.
-- Owner: infrastructure/Storage
CREATE TABLE total_name (
  kind      $key$ NOT NULL,
  dimension $key$ NOT NULL,
  name      text  NOT NULL,
  PRIMARY KEY (kind, dimension)
);

-- The last day for which totals or the rows of a list are missing.
-- Owner: infrastructure/Storage
CREATE TABLE data_gap (
  subject  $key$   NOT NULL PRIMARY KEY,
  last_day integer NOT NULL
);

-- Histories -----------------------------------------------------------------------------------------------------------

-- The changes of permits and meetings, for as long as these exist. number: the order in which they were stored.
-- actor: an Actor as JSON. details: a HistoryDetails as JSON. part: the number of a meeting's personal link.
-- Owner: grains/Platform/History
CREATE TABLE history_entry (
  number  $id$,
  record  $key$  NOT NULL,
  id      $uuid$ NOT NULL,
  at      bigint NOT NULL,
  kind    text   NOT NULL,
  actor   text   NOT NULL,
  part    integer,
  details text,
  reason  text,
  UNIQUE (record, id)
);

-- Privacy -------------------------------------------------------------------------------------------------------------

-- Requests to erase a record. Completed rows are kept, so that a restore can apply them again.
-- fingerprint: the SHA-256 of "kind:id". record_id: NULL if the ID is personal and the record is erased.
-- traces: a RecordTraces as JSON, until the copies are erased. attempts: the number of consecutive failures.
-- erased_at: when the record and its copies were gone. completed_at: when their remnants were gone too.
-- A request that has completed_at without erased_at was refused, and its record stays.
-- version: counts repeated requests. traced_version: the version for which the traces were collected.
-- part_of: the fingerprint of the erasure that requested this one, or NULL if it was ever requested by itself.
-- Owner: grains/Platform/Privacy
CREATE TABLE erasure (
  kind           $key$   NOT NULL,
  fingerprint    $key$   NOT NULL,
  record_id      text,
  traces         text,
  requested_at   bigint  NOT NULL,
  erased_at      bigint,
  completed_at   bigint,
  attempts       integer NOT NULL DEFAULT 0,
  retry_at       bigint,
  version        bigint  NOT NULL DEFAULT 0,
  traced_version bigint  NOT NULL DEFAULT 0,
  part_of        $key$,
  PRIMARY KEY (kind, fingerprint)
);

CREATE INDEX erasure_pending ON erasure (requested_at) WHERE completed_at IS NULL;
CREATE INDEX erasure_requested ON erasure (requested_at);

-- The periods that an administrator has chosen. rule: the name of a RetentionRule.
-- Owner: grains/Platform/Privacy
CREATE TABLE retention_period (
  rule $key$   NOT NULL PRIMARY KEY,
  days integer NOT NULL
);

-- The periods in the configuration of each process of a cluster. role: a ProcessRole. periods: JSON, by rule name.
-- Owner: grains/Platform/Privacy
CREATE TABLE retention_setting (
  process     $key$    NOT NULL PRIMARY KEY,
  role        smallint NOT NULL,
  periods     text     NOT NULL,
  reported_at bigint   NOT NULL
);
