-- Offices and payers also write the entries of a site's claims. The column 'site' therefore names the site that owns a
-- change, and this column names it only if the site has written the change itself.
ALTER TABLE proposals ADD COLUMN author_site ${text} NOT NULL DEFAULT '';
UPDATE proposals SET author_site = site WHERE site <> '';
