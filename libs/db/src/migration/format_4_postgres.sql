-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.
--
-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.
-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.
CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox
LANGUAGE plpgsql
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan
AS $$ BEGIN
    -- An array is filled once. A subquery might run again, and lock further rows.
    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(
        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (
            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.
            SELECT ahead.position FROM outbox AS ahead
            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0
                AND ahead.position < outbox.position
            ORDER BY ahead.position DESC LIMIT 1
        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED
    )) RETURNING *;
END $$;

-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes
-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.
CREATE SEQUENCE older_process_seen_at;
GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;
CREATE FUNCTION note_older_process() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp
AS $$ BEGIN
    PERFORM setval(
        format('%I.older_process_seen_at', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
    );
    RETURN NULL;
END $$;
-- This blocks writes to the outbox until the commit, so it comes last.
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT
WHEN (current_setting('application_name') ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$')
EXECUTE FUNCTION note_older_process();
