-- The cards whose patient this organization must look up at other members, or for which it awaits an admission. 'asks'
-- is 1 until all parties have responded to the lookup.
CREATE TABLE patient_lookups (
    card     ${text} PRIMARY KEY,
    due      BIGINT  NOT NULL,
    attempts INTEGER NOT NULL,
    asks     INTEGER NOT NULL
) ${clustered};
CREATE INDEX patient_lookups_due ON patient_lookups (due);

-- The cards from which this organization was removed because it had been admitted for another patient.
CREATE TABLE revoked_admissions (
    card ${text} PRIMARY KEY
) ${clustered};
