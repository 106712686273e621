-- replaced_sheets: how often staff have replaced a lost sheet. A restore compares it, so that the lost sheet stays
-- invalid.
ALTER TABLE permit_case ADD COLUMN replaced_sheets integer NOT NULL DEFAULT 0;
