-- author_id: the staff member who wrote the message in the console.
-- author_name: their name, only if they have no staff account. An account's name must disappear when it is erased.
-- removed_topic: the last name of the message's topic, once that is removed.
ALTER TABLE push_message ADD COLUMN author_id $key$;
ALTER TABLE push_message ADD COLUMN author_name text;
ALTER TABLE push_message ADD COLUMN removed_topic text;

CREATE INDEX push_message_broadcast ON push_message (due) WHERE audience IS NOT NULL;
