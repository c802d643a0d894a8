-- The cards that an import has created here. Their Patients are not looked up until a visit is recorded.
CREATE TABLE imported_cards (
    card ${text} PRIMARY KEY
) ${clustered};
