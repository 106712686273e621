-- Meetings and BigBlueButton servers. platform.sql explains the type variables and the unit of time.

-- The list of meetings. Their grains hold the rest.
-- number: identifies the meeting in the console, because its ID grants access.
-- cancelled: whether a closed meeting was closed by cancelling it.
-- guest_names: those of the first guests, as one text, or NULL until the meeting's grain has written these columns.
-- guest_links: the number of guests who have a personal link.
-- outcome: a MeetingOutcome, or NULL while the meeting is not over.
-- waited_from, waited_until: from the first to the last moment at which a guest waited, or NULL.
-- declined_guests: the number of guests who have said that they cannot come.
-- duration: the planned minutes, rounded up, or NULL.
CREATE TABLE meeting (
  number          $id$,
  id              $key$   NOT NULL UNIQUE,
  slug            text    NOT NULL,
  name            text    NOT NULL,
  search_key      $key$   NOT NULL,
  created         bigint  NOT NULL,
  starts          bigint,
  closed          bigint,
  cancelled       boolean NOT NULL DEFAULT FALSE,
  ends            bigint,
  guest_names     text,
  guest_links     integer NOT NULL DEFAULT 0,
  outcome         integer,
  waited_from     bigint,
  waited_until    bigint,
  declined_guests integer NOT NULL DEFAULT 0,
  idempotent_id   text    NOT NULL DEFAULT '',
  duration        integer
);

CREATE INDEX meeting_created ON meeting (created, number);
CREATE INDEX meeting_starts ON meeting (starts);
CREATE INDEX meeting_ends ON meeting (ends);
CREATE INDEX meeting_backfill ON meeting (number) WHERE guest_names IS NULL;

-- Each date of a meeting that is over. number: counts the meeting's dates from 1.
-- counted_outcome: the MeetingOutcome in the totals, which an erasure does not change. NULL for a sample.
-- outcome and the columns after it: as in the table meeting, for a date from which the meeting was moved. NULL otherwise.
CREATE TABLE meeting_occurrence (
  meeting         $key$   NOT NULL,
  number          integer NOT NULL,
  starts          bigint  NOT NULL,
  server          text    NOT NULL,
  counted_outcome integer,
  outcome         integer,
  name            text,
  search_key      $key$,
  ends            bigint,
  guest_names     text,
  host_names      text,
  waited_from     bigint,
  waited_until    bigint,
  PRIMARY KEY (meeting, number)
);

CREATE INDEX meeting_occurrence_earlier ON meeting_occurrence (starts) WHERE outcome IS NOT NULL;

-- Who meets whom. The grain state can be encrypted, so AppointmentBackfill fills this in after a restore.
-- link: the number of the host's personal link, or 0 for the name on the shared link. created: when that link was made.
-- host_key: the ID of a staff account, or a key of an outside host's name.
-- stands_in_for: the ID of the staff account from which the meeting was handed over.
CREATE TABLE meeting_host (
  meeting       $key$   NOT NULL,
  link          integer NOT NULL,
  host_key      $key$   NOT NULL,
  name          text    NOT NULL,
  created       bigint  NOT NULL,
  stands_in_for text,
  PRIMARY KEY (meeting, link)
);

-- The latest invitation or cancellation of each personal link. Its failure outlasts its row in the mail queue.
-- mail_id: without the recipient. is_listed: whether the list of meetings shows the link's holder.
CREATE TABLE meeting_invitation (
  meeting    $key$   NOT NULL,
  link       integer NOT NULL,
  mail_id    text    NOT NULL,
  is_host    boolean NOT NULL,
  is_listed  boolean NOT NULL,
  has_failed boolean NOT NULL,
  PRIMARY KEY (meeting, link)
);

-- Finds people in the state of meeting grains. link: the number of a personal link, or 0 for the meeting's own texts.
-- id: a hash that names the record in data-subject requests, because the meeting's ID grants access.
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

-- The BigBlueButton servers that were added at run time. pool: the slug whose meetings the server shares, or NULL.
CREATE TABLE bbb_server (
  name     $key$ NOT NULL PRIMARY KEY,
  pool     text,
  settings text  NOT NULL
);

-- Recordings that must still be deleted from a BigBlueButton server. The meeting itself may no longer exist.
-- started_before: later recordings are kept. watch_until: until then, the server may still be processing one.
-- is_erasure: 1 if an erasure requested the deletion, or 0 if retention did.
CREATE TABLE meeting_recording_deletion (
  meeting        $uuid$  NOT NULL,
  server         $key$   NOT NULL,
  started_before bigint  NOT NULL,
  watch_until    bigint  NOT NULL,
  is_erasure     integer NOT NULL,
  due_at         bigint  NOT NULL,
  PRIMARY KEY (meeting, server)
);

CREATE INDEX meeting_recording_deletion_due ON meeting_recording_deletion (due_at);

-- Running conferences whose end is reported to webhooks. data: JSON. The payload of that event.
CREATE TABLE webhook_conference (
  meeting $uuid$ NOT NULL PRIMARY KEY,
  server  text   NOT NULL,
  data    text   NOT NULL
);
