-- The column has no default, so no row is rewritten. The table is locked for a moment.

-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.
ALTER TABLE suppressions ADD COLUMN further_reason varchar(16);
