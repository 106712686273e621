-- Version 1.0 stored the seed of its sample event here, from which the links of that event's scanners follow. Nothing
-- reads it any more, and the event is an ordinary one.
DELETE FROM setting WHERE name = 'sample-event';
