-- 0.1 kept this data without a limit, and 1.0 deleted none of it until an administrator had confirmed the periods.
-- Without that confirmation, each rule that has no chosen period gets the longest one, which is 100 years.
-- 0.1 did delete old meetings, but not their recordings, which now go with them.
WITH unlimited (rule) AS (VALUES
  ('events'), ('notification-users'), ('notification-group-members'), ('print-history'), ('print-members'),
  ('print-printers'), ('print-mailbox'), ('unsent-mail'), ('inactive-tokens'), ('decided-dossiers'), ('open-dossiers'),
  ('meetings'), ('unused-meetings'), ('meeting-recordings'))
INSERT INTO retention_period (rule, days)
SELECT rule, 36500 FROM unlimited WHERE EXISTS (SELECT 1 FROM retention_confirmation WHERE confirmed_at IS NULL)
ON CONFLICT (rule) DO NOTHING;

-- These deletions were waiting for the confirmation.
DELETE FROM meeting_recording_deletion
WHERE is_erasure = 0 AND EXISTS (SELECT 1 FROM retention_confirmation WHERE confirmed_at IS NULL);
