-- annotations: whether the terminal prints form fields and comments as the preview shows them. A terminal's grain
-- rewrites its row when the terminal next connects.
ALTER TABLE print_terminal_printer ADD COLUMN annotations boolean NOT NULL DEFAULT FALSE;
