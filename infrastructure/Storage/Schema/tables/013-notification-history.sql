-- reference: a hash of the id, by which staff know a message. Older rows get both columns when staff first read them.
ALTER TABLE push_message ADD COLUMN reference $key$;
ALTER TABLE push_message ADD COLUMN search_key text;

CREATE INDEX push_message_reference ON push_message (reference);
CREATE INDEX push_message_created ON push_message (created, id);

-- The user's devices at the time, and what held the notification back from each, as JSON; null in older rows.
ALTER TABLE notification ADD COLUMN devices text;

CREATE INDEX notification_message ON notification (message, user_id);
CREATE INDEX push_group_member_user ON push_group_member (user_id);
