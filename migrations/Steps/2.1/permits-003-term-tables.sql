-- The terms of a renewed permit, except the last, which is in permit_case. They repeat its record for the filters.
CREATE TABLE permit_earlier_term (
  key    $key$   NOT NULL,
  starts integer NOT NULL,
  ends   integer NOT NULL,
  PRIMARY KEY (key, starts)
);

-- The renewals that version 2.0 stored as separate permits. RenewalConversion runs next, and alone adds rows.
-- key: the permit of which the renewal is now a term.
CREATE TABLE permit_merged (
  former_key $key$ NOT NULL PRIMARY KEY,
  key        $key$ NOT NULL
);

CREATE INDEX permit_merged_key ON permit_merged (key);
