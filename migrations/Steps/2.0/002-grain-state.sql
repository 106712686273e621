-- The statistics count scans by answer and effect. The former counts know only the outcome, so each becomes the count
-- of one answer and effect that has this outcome. Quotes in names are escaped, so the patterns cannot match a name.
UPDATE grain_state SET payload =
  replace(replace(replace(replace(replace(replace(replace(
  replace(replace(replace(replace(replace(replace(replace(payload,
  '"Outcomes":[', '"Scans":['),
  '{"Outcome":"First"', '{"Summary":{"Type":"Seen","Answer":"Admitted","Effect":"CheckedIn"}'),
  '{"Outcome":"Duplicate"', '{"Summary":{"Type":"Seen","Answer":"Duplicate"}'),
  '{"Outcome":"Unknown"', '{"Summary":{"Type":"Seen","Answer":"Unknown"}'),
  '{"Outcome":"Foreign"', '{"Summary":{"Type":"Seen","Answer":"Foreign"}'),
  '{"Outcome":"Expired"', '{"Summary":{"Type":"Seen","Answer":"Expired"}'),
  '{"Outcome":"Early"', '{"Summary":{"Type":"Seen","Answer":"Early"}'),
  '{"Outcome":"Revoked"', '{"Summary":{"Type":"Seen","Answer":"Revoked"}'),
  '{"Outcome":"Left"', '{"Summary":{"Type":"Exit","Answer":"Left","Effect":"CheckedOut"}'),
  '{"Outcome":"Absent"', '{"Summary":{"Type":"Exit","Answer":"Absent"}'),
  '{"Outcome":"Undone"', '{"Summary":{"Type":"Undo","Effect":"CheckInUndone"}'),
  '{"Outcome":"Reinstated"', '{"Summary":{"Type":"Undo","Effect":"CheckOutUndone"}'),
  '{"Outcome":"Unchanged"', '{"Summary":{"Type":"Undo"}'),
  '{"Outcome":"Forged"', '{"Summary":{"Type":"Refused","Answer":"Forged"}')
WHERE grain_type = 'campaign-zone-counts';

-- The counts of version 0.1.0.
DELETE FROM grain_state WHERE grain_type = 'campaign-counts';
