-- What is said, once for all who get it. user_id: the one user that it is for; group_id: the group; else its users are
-- listed below. told and last: how far it is done.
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

-- A thousand users a row, as a JSON array, in the order in which they were given: 100,000 are stored while a caller waits.
CREATE TABLE push_message_users (
  message $key$   NOT NULL,
  chunk   integer NOT NULL,
  users   text    NOT NULL
);

CREATE UNIQUE INDEX push_message_users_chunk ON push_message_users (message, chunk);

-- mark: 0 new, 1 acknowledged, 2 forgotten. Rows lie in the order in which they came, which is nearly that of created.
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

-- kind: 0 to show, 1 to take away. priority: 0 to one user, 1 to many. state: 0 pending, 1 retrying; from 2 upwards nothing
-- is to be sent any more: 2 sent, 3 failed, 4 expired, 5 gone.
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
