-- outcome: a MeetingOutcome, or NULL while the meeting is not over.
-- waited_from, waited_until: from the first to the last moment at which a guest waited, or NULL.
ALTER TABLE meeting ADD COLUMN outcome integer;
ALTER TABLE meeting ADD COLUMN waited_from bigint;
ALTER TABLE meeting ADD COLUMN waited_until bigint;

-- AppointmentBackfill then gives each past meeting its outcome, and each coming one its reminder.
UPDATE meeting SET guest_names = NULL;
