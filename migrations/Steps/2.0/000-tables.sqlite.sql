ALTER TABLE tally_replacement ADD COLUMN last_held blob;

-- SQLite cannot drop the unique column mail_code, so the table is rebuilt without it.
ALTER TABLE print_printer RENAME TO old_print_printer;

CREATE TABLE print_printer (
  id         text   NOT NULL PRIMARY KEY,
  member     bigint NOT NULL,
  surname    text   NOT NULL,
  language   text   NOT NULL,
  mail       text   UNIQUE,
  created_at bigint NOT NULL,
  used_at    bigint
);

INSERT INTO print_printer (id, member, surname, language, mail, created_at, used_at)
SELECT id, member, surname, language, mail, created_at, used_at FROM old_print_printer;

DROP TABLE old_print_printer;
CREATE INDEX print_printer_member ON print_printer (member);
