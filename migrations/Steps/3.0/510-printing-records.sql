ALTER TABLE print_fact ADD COLUMN job $uuid$;
ALTER TABLE print_fact ADD COLUMN ordinal integer NOT NULL DEFAULT 0;
ALTER TABLE print_fact ADD COLUMN options text;
ALTER TABLE print_fact ADD COLUMN ordered integer NOT NULL DEFAULT 0;
ALTER TABLE print_fact ADD COLUMN queued_at bigint NOT NULL DEFAULT 0;
ALTER TABLE print_fact ADD COLUMN state integer NOT NULL DEFAULT 1;
ALTER TABLE print_fact ADD COLUMN phase integer NOT NULL DEFAULT 3;
ALTER TABLE print_fact ADD COLUMN reason text;
ALTER TABLE print_fact ADD COLUMN fault text;
ALTER TABLE print_fact ADD COLUMN sheet integer;
ALTER TABLE print_fact ADD COLUMN held integer NOT NULL DEFAULT 0;
ALTER TABLE print_fact ADD COLUMN changed_at bigint NOT NULL DEFAULT 0;

UPDATE print_fact SET ordered = sheets, queued_at = at, changed_at = at;

CREATE INDEX print_fact_held ON print_fact (member) WHERE held > 0;
CREATE INDEX print_fact_unconfirmed ON print_fact (terminal, job) WHERE phase < 3;
CREATE INDEX print_fact_empty ON print_fact (at) WHERE sheets = 0;

ALTER TABLE print_refund_request DROP COLUMN job;
