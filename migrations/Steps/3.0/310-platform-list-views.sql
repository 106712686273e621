-- Summary rows that did not say which list was viewed get the action of any other read that has none of its own.
UPDATE audit_event SET action = 'platform.request_data' WHERE action = 'platform.view_list';
