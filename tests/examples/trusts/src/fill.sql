-- Invented data, which is the same in each run. The last 2 % of the people have no placement.
CREATE FUNCTION pg_temp.pick(seed integer, most integer) RETURNS integer LANGUAGE sql IMMUTABLE
    AS 'SELECT (hashint4(seed) & 2147483647) % most + 1';
INSERT INTO sites SELECT n, 'T' || ((n - 1) / 5 + 1) FROM generate_series(1, :trusts * 5) n;
INSERT INTO posts SELECT n, pg_temp.pick(-n, :trusts * 5), 'Post ' || n FROM generate_series(1, :posts) n;
INSERT INTO people
    SELECT n, initcap(translate(left(md5(n::text), 8), '0123456789', 'iloumnprst')) || ' ' || n,
        'Disability ' || n, 'Origin ' || n, 'Belief ' || n, 'Orientation ' || n
    FROM generate_series(1, :people) n;

-- One statement fills the table of trusts faster than the trigger.
ALTER TABLE placements DISABLE TRIGGER renew;
INSERT INTO placements (person_id, post_id)
    SELECT n % (:people - :people / 50) + 1, pg_temp.pick(n, :posts) FROM generate_series(1, :placements) n;
INSERT INTO person_trusts SELECT * FROM ways;
ALTER TABLE placements ENABLE TRIGGER renew;
