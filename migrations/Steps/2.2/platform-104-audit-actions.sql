-- action: the code of an AuditAction. It is empty only until the next step has converted the rows of version 2.1.
-- actor_id: the ID of the caller, or empty. repeats: the number of events that a summary row counts, or 0.
-- details: the AuditParts that the console shows in place of "about", as JSON, or NULL.
ALTER TABLE audit_event ADD COLUMN action text NOT NULL DEFAULT '';
ALTER TABLE audit_event ADD COLUMN actor_id $key$ NOT NULL DEFAULT '';
ALTER TABLE audit_event ADD COLUMN repeats bigint NOT NULL DEFAULT 0;
ALTER TABLE audit_event ADD COLUMN details text;
DROP INDEX audit_event_member;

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
