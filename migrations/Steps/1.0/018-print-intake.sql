-- Set while a document is being received or converted. An upload and its retries have the same key.
ALTER TABLE print_kept ADD COLUMN upload_key $key$;

CREATE INDEX print_kept_upload ON print_kept (upload_key) WHERE upload_key IS NOT NULL;

-- Confirmation codes mailed to an address. Only a printer's newest row is valid; the others count for the rate limits.
-- recipient: the address without its +tag. caller: the network address that requested the code.
CREATE TABLE print_mail_code (
  id         $id$,
  printer    $key$   NOT NULL,
  member     bigint  NOT NULL,
  address    text    NOT NULL,
  recipient  $key$   NOT NULL,
  caller     $key$   NOT NULL,
  code       text    NOT NULL,
  attempts   integer NOT NULL,
  created_at bigint  NOT NULL
);

CREATE INDEX print_mail_code_printer ON print_mail_code (printer, id);
CREATE INDEX print_mail_code_member ON print_mail_code (member);
CREATE INDEX print_mail_code_recipient ON print_mail_code (recipient);
CREATE INDEX print_mail_code_caller ON print_mail_code (caller);

-- An address that was bound by a code in a subject may belong to a stranger's printer, so it must be confirmed again.
-- mail_code is no longer used. The new value matches no code, in case an older process still looks one up.
UPDATE print_printer SET mail = NULL, mail_code = 'unused ' || id;
