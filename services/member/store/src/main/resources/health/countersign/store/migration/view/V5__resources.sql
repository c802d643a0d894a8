-- The current version of each entry as FHIR clients know it: by a logical id that no other entry of its type has here. With
-- it stands by what it is searched for.
CREATE TABLE resources (
    ord     ${number} NOT NULL,
    place   INTEGER   NOT NULL,
    type    ${text}   NOT NULL,
    name    ${text}   NOT NULL,
    card    ${text}   NOT NULL,
    id      ${text}   NOT NULL,
    height  BIGINT    NOT NULL,
    changed BIGINT    NOT NULL DEFAULT ${now},
    search  ${text}   NOT NULL,
    PRIMARY KEY (ord, place)
);
CREATE UNIQUE INDEX resources_by_name ON resources (name, type);
CREATE UNIQUE INDEX resources_of_card ON resources (card, id, type);
CREATE INDEX resources_by_change ON resources (type, changed, ord, place);

-- Under which texts resources are found that no patient is named for; see SearchKeys.
CREATE TABLE resource_keys (
    key   ${text}   NOT NULL,
    ord   ${number} NOT NULL,
    place INTEGER   NOT NULL,
    PRIMARY KEY (key, ord, place)
) ${clustered};
