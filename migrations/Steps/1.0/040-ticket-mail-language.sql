-- The language of the texts around the organiser's message. Null stands for Public:Language.
ALTER TABLE tally_letter ADD COLUMN language text;
