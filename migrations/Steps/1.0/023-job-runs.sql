-- When the last successful run of each recurring job started. job is the name of its class.
CREATE TABLE job_run (
  job        $key$  NOT NULL PRIMARY KEY,
  started_at bigint NOT NULL
);
