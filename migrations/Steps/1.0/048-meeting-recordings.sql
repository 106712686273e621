-- Recordings that must still be deleted from a BigBlueButton server. The meeting itself may no longer exist.
-- started_before: later recordings are kept. watch_until: until then, the server may still be processing one.
-- is_erasure: 1 if the deletion does not wait for the confirmation of the retention periods, otherwise 0.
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

-- Whether a closed meeting was closed by cancelling it.
ALTER TABLE meeting ADD COLUMN cancelled boolean NOT NULL DEFAULT FALSE;
