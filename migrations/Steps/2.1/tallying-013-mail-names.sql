-- The list of ticket emails is searched by the names that HolderConversion has corrected.
UPDATE tally_code_mail SET name_key = a.name_key FROM tally_attendee a
WHERE a.certificate = tally_code_mail.certificate AND a.name_key <> tally_code_mail.name_key;
