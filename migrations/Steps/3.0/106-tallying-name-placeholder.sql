-- The French emails of 0.1 had {nom} for {name}. The text of a notice is not a template.
UPDATE tally_letter SET subject = replace(subject, '{nom}', '{name}'), body = replace(body, '{nom}', '{name}');
UPDATE tally_message SET subject = replace(subject, '{nom}', '{name}'), body = replace(body, '{nom}', '{name}')
WHERE notice IS NULL;
