-- Has the service index these resources again at startup, so that a search for DELACRUZ finds De la Cruz.
UPDATE resources SET edition = 0 WHERE type IN ('Patient', 'RelatedPerson', 'Practitioner');
