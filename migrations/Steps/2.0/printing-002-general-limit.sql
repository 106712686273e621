-- The monthly limit of members without their own, in one row with the ID 1. It overrides Print:MonthlySheets.
CREATE TABLE print_general_limit (
  id     integer NOT NULL PRIMARY KEY,
  sheets integer
);
