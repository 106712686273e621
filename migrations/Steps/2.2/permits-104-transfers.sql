-- How often a permit has got a new holder. A restore compares it, so that a former holder's sheet stays invalid.
ALTER TABLE permit_case ADD COLUMN transfers integer NOT NULL DEFAULT 0;
