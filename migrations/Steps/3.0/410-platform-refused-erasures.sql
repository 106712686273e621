-- The erasure of the only administrator was accepted, and failed until a second one joined. It is refused instead.
UPDATE erasure SET completed_at = requested_at, traces = NULL, attempts = 0, retry_at = NULL
WHERE kind = 'staff-account' AND completed_at IS NULL AND erased_at IS NULL
  AND record_id IN (
    SELECT id FROM staff_account WHERE is_admin AND password_hash IS NOT NULL AND deactivated_at IS NULL)
  AND (attempts > 0 OR 1 = (
    SELECT count(*) FROM staff_account WHERE is_admin AND password_hash IS NOT NULL AND deactivated_at IS NULL));
