CREATE TABLE sites (id integer PRIMARY KEY, trust text NOT NULL);
CREATE TABLE posts (id integer PRIMARY KEY, site_id integer NOT NULL REFERENCES sites, title text NOT NULL);
CREATE TABLE people (
    id integer PRIMARY KEY,
    name text NOT NULL,
    -- The four sensitive fields.
    disability text NOT NULL,
    ethnic_origin text NOT NULL,
    religious_belief text NOT NULL,
    sexual_orientation text NOT NULL
);
CREATE TABLE placements (
    id integer PRIMARY KEY GENERATED ALWAYS AS IDENTITY,
    person_id integer NOT NULL REFERENCES people,
    post_id integer NOT NULL REFERENCES posts
);
CREATE INDEX ON people (name, id);
CREATE INDEX ON posts (title, id);
CREATE INDEX ON posts (site_id);
CREATE INDEX ON placements (person_id);
CREATE INDEX ON placements (post_id);

-- Person, placement, post, site, trust. The way is too long for each row of a list, so a table keeps its result.
CREATE VIEW ways AS
    SELECT DISTINCT person_id, trust
    FROM placements JOIN posts ON posts.id = post_id JOIN sites ON sites.id = site_id;
CREATE TABLE person_trusts (person_id integer, trust text, PRIMARY KEY (person_id, trust));
CREATE INDEX ON person_trusts (trust, person_id);

-- Renews the trusts of the people whose way has changed, in the same transaction.
-- The locks make two changes of one way wait for each other, so that the second sees the first.
CREATE FUNCTION renew_person_trusts() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    moved integer[];
BEGIN
    IF TG_TABLE_NAME = 'placements' THEN
        PERFORM FROM posts WHERE id = NEW.post_id FOR SHARE;
        PERFORM FROM sites WHERE id = (SELECT site_id FROM posts WHERE id = NEW.post_id) FOR SHARE;
        moved := ARRAY[OLD.person_id, NEW.person_id];
    ELSIF TG_TABLE_NAME = 'posts' THEN
        PERFORM FROM sites WHERE id = NEW.site_id FOR SHARE;
        moved := ARRAY(SELECT person_id FROM placements WHERE post_id = NEW.id);
    ELSE
        moved := ARRAY(SELECT person_id FROM placements JOIN posts ON posts.id = post_id WHERE site_id = NEW.id);
    END IF;
    PERFORM FROM people WHERE id = ANY (moved) ORDER BY id FOR NO KEY UPDATE;
    DELETE FROM person_trusts WHERE person_id = ANY (moved);
    INSERT INTO person_trusts SELECT * FROM ways WHERE person_id = ANY (moved);
    RETURN NULL;
END $$;
CREATE TRIGGER renew AFTER INSERT OR UPDATE OR DELETE ON placements FOR EACH ROW EXECUTE FUNCTION renew_person_trusts();
CREATE TRIGGER renew AFTER UPDATE OF site_id ON posts FOR EACH ROW EXECUTE FUNCTION renew_person_trusts();
CREATE TRIGGER renew AFTER UPDATE OF trust ON sites FOR EACH ROW EXECUTE FUNCTION renew_person_trusts();
