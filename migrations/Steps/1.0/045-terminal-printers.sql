-- The printer of each terminal that has connected and was not removed. The terminals' grains keep it up to date.
-- problem: the fault that the terminal last reported, or NULL.
CREATE TABLE print_terminal_printer (
  terminal  $key$   NOT NULL PRIMARY KEY,
  two_sided boolean NOT NULL,
  colour    boolean NOT NULL,
  problem   text
);
