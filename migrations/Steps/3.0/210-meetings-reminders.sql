-- A meeting of 2.2 has up to three Orleans reminders, which 2.3 replaced when they were due. Each tick does all work
-- that is pending and sets the next one, so the most urgent of them becomes the meeting's only reminder.
DELETE FROM reminder
WHERE GrainId LIKE 'meeting/%' AND ReminderName IN ('reschedule', 'remind', 'expiry') AND EXISTS (
  SELECT 1 FROM reminder other
  WHERE other.ServiceId = reminder.ServiceId AND other.GrainId = reminder.GrainId AND (
    other.ReminderName = 'reconcile'
    OR (other.ReminderName = 'reschedule' AND reminder.ReminderName <> 'reschedule')
    OR (other.ReminderName = 'remind' AND reminder.ReminderName = 'expiry')));

UPDATE reminder SET ReminderName = 'reconcile'
WHERE GrainId LIKE 'meeting/%' AND ReminderName IN ('reschedule', 'remind', 'expiry');
