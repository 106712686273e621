-- Notifications and Web Push. platform.sql explains the type variables and the unit of time.

-- Recipients ----------------------------------------------------------------------------------------------------------

-- The users who have grain state or open their list. A row is written before the state, and deleted after it.
-- active_at: when the user or one of their devices was last active, accurate to a day.
CREATE TABLE push_user (
  user_id   $key$  NOT NULL PRIMARY KEY,
  active_at bigint NOT NULL
);

CREATE INDEX push_user_active ON push_user (active_at, user_id);

-- The devices that subscribed with each push endpoint. An endpoint belongs to its newest row. The devices of its
-- earlier rows are being removed.
CREATE TABLE push_subscriber (
  place    $id$,
  endpoint $key$ NOT NULL,
  user_id  $key$ NOT NULL,
  device   $key$ NOT NULL
);

CREATE INDEX push_subscriber_endpoint ON push_subscriber (endpoint);
CREATE INDEX push_subscriber_device ON push_subscriber (user_id, device);

-- confirmed: when the member was last added again, accurate to a day. NULL until then.
CREATE TABLE push_group_member (
  group_id  $key$  NOT NULL,
  user_id   $key$  NOT NULL,
  added     bigint NOT NULL,
  confirmed bigint,
  PRIMARY KEY (group_id, user_id)
);

CREATE INDEX push_group_member_user ON push_group_member (user_id);
CREATE INDEX push_group_member_confirmed ON push_group_member (coalesce(confirmed, added));

-- The topics to which citizens subscribe without an account. name_key: the name without case, accents and punctuation.
CREATE TABLE push_topic (
  id       $key$ NOT NULL PRIMARY KEY,
  name     text  NOT NULL,
  name_key $key$ NOT NULL
);

CREATE UNIQUE INDEX push_topic_name ON push_topic (name_key);

-- A browser that subscribed without an account. Its rows in push_delivery have an empty user_id and priority 2.
-- id: a hash of endpoint and auth. active_at: when it last chose topics or its push service accepted a message.
-- network_group: one of 65,536 groups into which all networks are hashed, for the limit on devices per network.
-- It is NULL if the network is not known.
CREATE TABLE push_public_device (
  id            $key$    NOT NULL PRIMARY KEY,
  origin        $key$    NOT NULL,
  part          smallint NOT NULL,
  endpoint      $key$    NOT NULL,
  p256dh        $bytes$  NOT NULL,
  auth          $bytes$  NOT NULL,
  active_at     bigint   NOT NULL,
  network_group integer
);

CREATE UNIQUE INDEX push_public_device_endpoint ON push_public_device (endpoint);
CREATE INDEX push_public_device_active ON push_public_device (active_at);
CREATE INDEX push_public_device_network ON push_public_device (network_group);

CREATE TABLE push_topic_device (
  topic_id $key$ NOT NULL,
  device   $key$ NOT NULL,
  PRIMARY KEY (topic_id, device)
);

CREATE INDEX push_topic_device_device ON push_topic_device (device);

-- Messages ------------------------------------------------------------------------------------------------------------

-- A message's content, stored once for all recipients. They are user_id, group_id, or else in push_message_users.
-- total, told, last, done: the progress of the fan-out. told counts the notified users, and last is the latest one.
-- reference: a hash of the ID, which identifies the message for staff. search_key: normalised text for their searches.
-- audience: a topic's ID, or * for everyone. stopped: the waiting deliveries expire instead of being sent.
-- purged: retention has deleted deliveries, so the remaining ones no longer show the outcome.
-- author_id: the staff member who wrote the message in the console.
-- author_name: their name, only if they have no staff account. An account's name must disappear when it is erased.
-- topic_name: the name that the message's topic had when the message was written.
-- withdrawn: the subscription page and users' lists no longer show the message.
-- series: shared by the dates of a repeated message, which have a row each. Their "created" equals "due", so that they
--   enter the history on their date.
-- time_zone: the zone in which the times of such a date were computed.
-- awaits_extension: this is the last date of a long series, and staff have not said that it may end.
-- started: the fan-out of a scheduled message has read the content, which can therefore no longer be edited.
-- valid_to: a copy of the expiry in the content.
-- expired: the message expired before its fan-out was complete.
-- original_start: the local time in ISO 8601 that the series' rule gave this date, or NULL if the rule came later.
-- own_parts: the MessageParts that were edited for this date alone, and that edits of the series therefore keep.
-- topic: a copy of the content's key by which a newer message replaces this one. It is unrelated to public topics.
-- edited_fingerprint: that of the request with which the sender last replaced the scheduled message.
CREATE TABLE push_message (
  id                 $key$   NOT NULL PRIMARY KEY,
  fingerprint        $bytes$ NOT NULL,
  content            $bytes$ NOT NULL,
  created            bigint  NOT NULL,
  due                bigint  NOT NULL,
  group_id           $key$,
  user_id            $key$,
  total              integer NOT NULL,
  told               integer NOT NULL,
  last               $key$,
  done               boolean NOT NULL,
  reference          $key$,
  search_key         text,
  audience           $key$,
  stopped            boolean NOT NULL DEFAULT false,
  purged             boolean NOT NULL DEFAULT false,
  author_id          $key$,
  author_name        text,
  topic_name         text,
  withdrawn          boolean NOT NULL DEFAULT false,
  series             $key$,
  time_zone          text,
  awaits_extension   boolean NOT NULL DEFAULT false,
  started            boolean NOT NULL DEFAULT false,
  edited_at          bigint,
  valid_to           bigint,
  expired            boolean NOT NULL DEFAULT false,
  original_start     $key$,
  own_parts          integer NOT NULL DEFAULT 0,
  topic              $key$,
  edited_fingerprint $bytes$
);

CREATE INDEX push_message_unfinished ON push_message (due) WHERE NOT done;
CREATE INDEX push_message_done ON push_message (created) WHERE done;
CREATE INDEX push_message_reference ON push_message (reference);
CREATE INDEX push_message_created ON push_message (created, id);
CREATE INDEX push_message_user ON push_message (user_id, due) WHERE user_id IS NOT NULL;
CREATE INDEX push_message_last ON push_message (last) WHERE last IS NOT NULL;
CREATE INDEX push_message_broadcast ON push_message (due) WHERE audience IS NOT NULL;
CREATE INDEX push_message_series ON push_message (series, due) WHERE series IS NOT NULL;
CREATE INDEX push_message_series_due ON push_message (due) WHERE series IS NOT NULL;
-- The console lists messages in the order of their sending time, and open pages poll that list.
CREATE INDEX push_message_due ON push_message (due, id);

-- What an extension of a repeated message continues. A row is deleted with the last of the series' dates. A series
-- without one has only its dates, until staff extend it.
-- rule: the RepeatRule as JSON. expires: whether its dates have the rule's end as their expiry.
-- content: that of a date that was not edited on its own, without times. It is NULL once it has been erased.
CREATE TABLE push_series (
  id      $key$   NOT NULL PRIMARY KEY,
  rule    text    NOT NULL,
  content $bytes$,
  expires boolean NOT NULL
);

-- A message's recipients, in the order given. Each row holds a JSON array of 1,000 users, so that 100,000 can be stored
-- within one request.
CREATE TABLE push_message_users (
  message $key$   NOT NULL,
  chunk   integer NOT NULL,
  users   text    NOT NULL
);

CREATE UNIQUE INDEX push_message_users_chunk ON push_message_users (message, chunk);

-- One message for one user. place: the insertion order, which is nearly that of created.
-- mark: 0 new, 1 acknowledged, 2 forgotten.
-- devices: JSON. The user's devices at the time, and what held the notification back from each.
-- replacement_key: the user's next notification with the same key replaces this one, whose key is then set to NULL.
-- awaits_outcome: UnreachedReporter has yet to decide whether it causes a webhook event.
CREATE TABLE notification (
  place           $id$,
  user_id         $key$    NOT NULL,
  id              $key$    NOT NULL,
  message         $key$    NOT NULL,
  created         bigint   NOT NULL,
  valid_to        bigint,
  mark            smallint NOT NULL DEFAULT 0,
  marked_at       bigint,
  devices         text,
  replacement_key $key$,
  awaits_outcome  boolean  NOT NULL DEFAULT false
);

CREATE UNIQUE INDEX notification_id ON notification (user_id, id);
CREATE INDEX notification_list ON notification (user_id, created, id) WHERE mark < 2;
CREATE INDEX notification_message ON notification (message, user_id);
CREATE INDEX notification_awaiting ON notification (message, user_id) WHERE awaits_outcome;

-- The Web Push queue: one notification for one device. origin, part: the queue, by push service.
-- priority: 0 for a message to one user, 1 for a message to many.
-- state: 0 pending, 1 retrying. The others are final: 2 sent, 3 failed, 4 expired, 5 subscription gone,
--   6 read elsewhere.
-- last_reason: the push service's explanation of the last refusal.
CREATE TABLE push_delivery (
  place        $id$,
  notification $key$    NOT NULL,
  device       $key$    NOT NULL,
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
  last_reason  text,
  last_attempt bigint,
  shown_at     bigint
);

-- Users are notified in order, so a message to many changes few pages of this index.
CREATE UNIQUE INDEX push_delivery_id ON push_delivery (message, user_id, device, notification);
CREATE INDEX push_delivery_due ON push_delivery (origin, part, priority, due, queued) WHERE state < 2;
CREATE INDEX push_delivery_message ON push_delivery (message, state);
-- It has neither the state nor the time, so that storing the result of a push does not change it.
CREATE INDEX push_delivery_user ON push_delivery (user_id, device);
