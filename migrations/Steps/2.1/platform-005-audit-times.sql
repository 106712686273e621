-- written_at: the time in microseconds since the Unix epoch. It is never after the log position. Positions cannot go
-- back, so after a clock that was ahead, they no longer tell the time.
ALTER TABLE audit_event ADD COLUMN written_at bigint NOT NULL DEFAULT 0;

UPDATE audit_event SET written_at = id;

CREATE INDEX audit_event_written ON audit_event (written_at);
