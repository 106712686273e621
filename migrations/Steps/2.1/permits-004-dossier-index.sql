-- Tells the console whether there are any dossiers, without reading the permits that staff entered or imported.
-- Only the keys of dossiers have a hyphen.
CREATE INDEX permit_case_dossier ON permit_case (key) WHERE key LIKE '%-%';
