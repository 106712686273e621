CREATE TABLE total (
  measure   $key$   NOT NULL,
  day       integer NOT NULL,
  dimension $key$   NOT NULL,
  amount    bigint  NOT NULL,
  PRIMARY KEY (measure, day, dimension)
);

CREATE TABLE fact (
  source    $key$   NOT NULL,
  measure   $key$   NOT NULL,
  dimension $key$   NOT NULL,
  at        bigint  NOT NULL,
  day       integer NOT NULL,
  amount    bigint  NOT NULL,
  PRIMARY KEY (source, measure, dimension, at)
);

CREATE TABLE total_name (
  kind      $key$ NOT NULL,
  dimension $key$ NOT NULL,
  name      text  NOT NULL,
  PRIMARY KEY (kind, dimension)
);

CREATE TABLE data_gap (
  subject  $key$   NOT NULL PRIMARY KEY,
  last_day integer NOT NULL
);
