-- An erasure finds its events through these. They are built after the conversion, which would otherwise have to
-- update them row by row.
CREATE INDEX audit_event_actor ON audit_event (actor_id, id);
CREATE INDEX audit_subject_key ON audit_subject (kind, lower(subject_id), event_id);
