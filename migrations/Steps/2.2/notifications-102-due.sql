-- The console lists messages in the order of their sending time, and open pages poll that list.
CREATE INDEX push_message_due ON push_message (due, id);
