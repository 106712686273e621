-- author_id: the staff member who wrote the message in the console.
-- author_name: their name, only if they have no staff account. An account's name must disappear when it is erased.
-- topic_name: the name that the message's topic had when the message was written.
-- withdrawn: the subscription page no longer shows the message.
ALTER TABLE push_message ADD COLUMN author_id $key$;
ALTER TABLE push_message ADD COLUMN author_name text;
ALTER TABLE push_message ADD COLUMN topic_name text;
ALTER TABLE push_message ADD COLUMN withdrawn boolean NOT NULL DEFAULT false;

UPDATE push_message SET topic_name = (SELECT t.name FROM push_topic t WHERE t.id = push_message.audience)
WHERE audience IS NOT NULL;

CREATE INDEX push_message_broadcast ON push_message (due) WHERE audience IS NOT NULL;
