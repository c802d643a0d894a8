-- Has the service index these resources again at startup, so that the modifier :text finds each word of a name.
UPDATE resources SET edition = 0
    WHERE type IN ('Patient', 'RelatedPerson', 'Practitioner', 'Organization', 'Location', 'HealthcareService');
