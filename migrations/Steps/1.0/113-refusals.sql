-- A code that a scanner of 0.1 refused by itself has a row without a number, whose outcome is the reason.
UPDATE tally_event SET zone = 'main', answer = CASE outcome
    WHEN 3 THEN 15  -- unknown
    WHEN 4 THEN 16  -- foreign
    WHEN 5 THEN 7   -- expired
    WHEN 6 THEN 8   -- early
    WHEN 7 THEN 5   -- revoked
    WHEN 9 THEN 18  -- wrong direction
    WHEN 13 THEN 17 -- forged
    ELSE 4 END      -- unconfirmed
WHERE number IS NULL AND zone IS NULL;
