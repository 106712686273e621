-- The notification users who have grain state. A row is written before the state, and deleted after it.
-- active_at: when the user or one of their devices was last active, accurate to a day.
CREATE TABLE push_user (
  user_id   $key$  NOT NULL PRIMARY KEY,
  active_at bigint NOT NULL
);

CREATE INDEX push_user_active ON push_user (active_at, user_id);

-- confirmed: when the member was last added again, accurate to a day. NULL until then.
ALTER TABLE push_group_member ADD COLUMN confirmed bigint;

CREATE INDEX push_group_member_confirmed ON push_group_member (coalesce(confirmed, added));
CREATE INDEX push_message_user ON push_message (user_id, due) WHERE user_id IS NOT NULL;
CREATE INDEX push_message_last ON push_message (last) WHERE last IS NOT NULL;

-- The dossiers that were deleted at the end of their retention period. fingerprint: a hash of the dossier's key.
CREATE TABLE permit_expired (
  fingerprint $key$  NOT NULL PRIMARY KEY,
  expired_at  bigint NOT NULL
);

-- How many erased and expired dossiers belong in each line of a monthly report. month: its first day.
CREATE TABLE permit_removed_count (
  month       integer  NOT NULL,
  group_id    $key$    NOT NULL,
  state       smallint NOT NULL,
  is_long     boolean  NOT NULL,
  nationality text     NOT NULL,
  group_label text     NOT NULL,
  amount      integer  NOT NULL,
  PRIMARY KEY (month, group_id, state, is_long, nationality)
);
