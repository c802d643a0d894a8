-- Has the service index these resources again at startup, for the search parameters subscriberid and payment-identifier.
UPDATE resources SET edition = 0 WHERE type IN ('Coverage', 'ClaimResponse', 'ExplanationOfBenefit');
