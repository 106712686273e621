-- The next step fills these columns for existing rows.

-- name_key: the applicant's normalised surname and first name, and the number. NULL for a permit that staff entered.
ALTER TABLE permit_case ADD COLUMN name_key $key$;

-- A covering index for the list of dossiers, in the order of their submission.
CREATE INDEX permit_case_search ON permit_case (
  (coalesce(initiated_at, received_at, 0)), key, group_id, state, initiated_at, received_at, processed_at, name_key
) WHERE key LIKE '%-%';

-- waiting_since: since when the dossier or the message has waited.
-- instructors: the addresses of the dossier's current instructors, in lower case, each between two spaces.
ALTER TABLE permit_alert ADD COLUMN waiting_since bigint NOT NULL DEFAULT 0;
ALTER TABLE permit_alert ADD COLUMN instructors text NOT NULL DEFAULT '';
UPDATE permit_alert SET waiting_since = opened_at;

CREATE INDEX permit_alert_waiting ON permit_alert (waiting_since, opened_at, key, code) WHERE NOT closed;
