-- By what the Patient entries of this view are found: a row for the logical id of each version, and one for each of its
-- identifiers with and without its system. Only digests, so that whatever length and letters a number has, it fits.
CREATE TABLE patient_index (
    digest ${text}   NOT NULL,
    ord    ${number} NOT NULL,
    place  INTEGER   NOT NULL,
    PRIMARY KEY (digest, ord, place)
) ${clustered};
CREATE INDEX patient_index_by_entry ON patient_index (ord, place);

-- A service that starts looks for those that are not in the index yet.
CREATE INDEX entries_patients ON entries (ord, place) WHERE type = 'Patient';
