ALTER TABLE staff_account ADD COLUMN former_roles text NOT NULL DEFAULT '[]';
ALTER TABLE staff_account ADD COLUMN mail_failed boolean NOT NULL DEFAULT FALSE;

-- The mail queue still knows the invitations that failed lately (state 3). An earlier one has been replaced.
UPDATE staff_account SET mail_failed = TRUE
WHERE password_hash IS NULL AND EXISTS (
  SELECT 1 FROM mail
  WHERE mail.state = 3 AND mail.next_attempt_at >= staff_account.invited_at
    AND mail.id > 'staff-link:' || staff_account.id || ':' AND mail.id < 'staff-link:' || staff_account.id || ';');

CREATE TABLE former_staff (
  address_hash $key$ NOT NULL PRIMARY KEY
);
