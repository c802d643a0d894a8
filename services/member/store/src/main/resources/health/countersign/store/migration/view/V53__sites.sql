-- The site on whose behalf the author has signed a change, or '' for the member itself.
ALTER TABLE proposals ADD COLUMN site ${text} NOT NULL DEFAULT '';

-- The cards of all members' sites, as of the ledger height of the host's last statement. 'cause' is the site's own card
-- of the patient, or '' if the site has created this card. The site '' has the provider directories, which all sites read.
CREATE TABLE site_cards (
    site   ${text} NOT NULL,
    card   ${text} NOT NULL,
    cause  ${text} NOT NULL,
    active INTEGER NOT NULL,
    height BIGINT  NOT NULL,
    PRIMARY KEY (site, card)
) ${clustered};
CREATE INDEX site_cards_by_card ON site_cards (card, site);
