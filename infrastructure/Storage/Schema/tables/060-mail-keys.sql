-- The erasures of version 1.0.0 left addresses in the keys of two kinds of rows. A tombstone (state 4) was a hash that
-- included the address. Test tickets and replies to unknown senders were missed, and it is no longer known whose they
-- were, so all finished ones are deleted.
DELETE FROM mail
WHERE state = 4 OR (state <> 1 AND (id LIKE 'ticket-test-%' OR id LIKE 'print-unknown-%'));
