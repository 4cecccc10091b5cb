CREATE SCHEMA notification;
CREATE TABLE notification.outbox (
    id uuid NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamp with time zone NOT NULL,
    available_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    dead text,
    must_arrive boolean NOT NULL,
    queue text,
    source text,
    last_error text NOT NULL,
    "position" bigint NOT NULL,
    planned_at timestamp with time zone
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');
CREATE FUNCTION notification.claim_events(due_at timestamp with time zone, lease_end timestamp with time zone, max_events bigint) RETURNS SETOF notification.outbox
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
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
CREATE FUNCTION notification.has_unclaimed_events(due_at timestamp with time zone, skipped bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.
    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;
    RETURN FOUND;
END $$;
CREATE FUNCTION notification.note_older_process() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.older_process_seen_at', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
    );
    RETURN NULL;
END $$;
CREATE FUNCTION notification.note_process_0_4() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.outbox_used_0_4', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
    );
    RETURN NULL;
END $$;
CREATE TABLE notification.attempts (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    attempts integer NOT NULL,
    is_given_up boolean NOT NULL,
    last_error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.dead_letters (
    id uuid NOT NULL,
    event_id uuid,
    queue text NOT NULL,
    reason character varying(16) NOT NULL,
    error text NOT NULL,
    routing_key text NOT NULL,
    source text NOT NULL,
    subject uuid,
    "time" timestamp with time zone,
    payload bytea NOT NULL,
    traceparent text,
    attempts integer NOT NULL,
    state character varying(16) NOT NULL,
    decided_by uuid,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.deliveries (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    recipient text NOT NULL,
    organisation_id uuid NOT NULL,
    invitation_id uuid,
    access_request_id uuid,
    user_id uuid,
    template text NOT NULL,
    locale text NOT NULL,
    state character varying(16) NOT NULL,
    reason character varying(32) NOT NULL,
    attempts integer NOT NULL,
    last_error text NOT NULL,
    claim_id uuid,
    claim_expires_at timestamp with time zone,
    message_id text NOT NULL,
    generation integer NOT NULL,
    issue integer NOT NULL,
    event_at timestamp with time zone NOT NULL,
    cause_key text NOT NULL,
    cause_payload bytea NOT NULL,
    delays integer NOT NULL,
    losses integer NOT NULL,
    version integer NOT NULL,
    overdue_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    invitee_id uuid,
    CONSTRAINT deliveries_check CHECK ((COALESCE(invitation_id, access_request_id, user_id) IS NOT NULL))
);
CREATE TABLE notification.delivery_attempts (
    delivery_id uuid NOT NULL,
    number integer NOT NULL,
    generation integer NOT NULL,
    begun_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    outcome character varying(16),
    reason character varying(32) NOT NULL,
    reply_code integer NOT NULL,
    enhanced_status character varying(16) NOT NULL,
    words text NOT NULL
);
CREATE TABLE notification.event_cursors (
    source text NOT NULL,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);
CREATE TABLE notification.event_log (
    id uuid NOT NULL,
    number bigint,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.event_log_bounds (
    id integer NOT NULL,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
);
CREATE TABLE notification.formats (
    format integer NOT NULL,
    sql text NOT NULL,
    version text NOT NULL,
    oldest_reader integer NOT NULL
);
CREATE TABLE notification.full_sync (
    id integer NOT NULL,
    due_at timestamp with time zone,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
);
CREATE SEQUENCE notification.heartbeat_0_5
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE SEQUENCE notification.heartbeat_0_6
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE notification.inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.key_fingerprint (
    id integer NOT NULL,
    fingerprint bytea,
    sealed_sample bytea
);
CREATE TABLE notification.known_broker (
    id integer NOT NULL,
    fingerprint bytea NOT NULL
);
CREATE TABLE notification.migrations (
    sql text NOT NULL
);
CREATE TABLE notification.missed_events (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    source text NOT NULL,
    event bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    is_urgent boolean NOT NULL,
    available_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    last_error text DEFAULT ''::text NOT NULL
);
CREATE SEQUENCE notification.older_process_seen_at
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER TABLE notification.outbox ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME notification.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE SEQUENCE notification.outbox_used_0_4
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE SEQUENCE notification.process_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE notification.requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.restores (
    id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    decision character varying(16)
);
CREATE TABLE notification.senders (
    organisation_id uuid NOT NULL,
    display_name text NOT NULL,
    reply_to text NOT NULL,
    from_address text NOT NULL,
    version integer NOT NULL,
    updated_by uuid NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.sent_events (
    id uuid NOT NULL,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    overdue_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.streak_emails (
    delivery_id uuid NOT NULL,
    streak_id uuid NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone
);
CREATE TABLE notification.streaks (
    id uuid NOT NULL,
    is_open boolean,
    first_domain bytea,
    is_general boolean NOT NULL,
    trial_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone
);
CREATE TABLE notification.suppression_keys (
    id uuid NOT NULL,
    masked_key bytea NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE notification.suppressions (
    email text NOT NULL,
    id uuid NOT NULL,
    reason character varying(16) NOT NULL,
    note text NOT NULL,
    delivery_id uuid,
    created_at timestamp with time zone NOT NULL,
    further_reason character varying(16)
);
CREATE TABLE notification.template_versions (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL,
    template character varying(64) NOT NULL,
    language character varying(35) NOT NULL,
    version integer NOT NULL,
    source text NOT NULL,
    is_deletion boolean NOT NULL,
    is_current boolean NOT NULL,
    created_by uuid NOT NULL,
    created_at timestamp with time zone NOT NULL
);
INSERT INTO notification.dead_letters VALUES ('01a2f652-eebc-7216-9855-c55bd2729b8b', '01a2f652-eead-70e8-a91a-f690a98928ba', 'organisation.callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.invitation.callback.v1', 'usher/organisation', '01a2f652-ee90-70f5-9fd4-151498ecac51', '2027-01-08 17:22:39.917493+00', '\x0a2430316132663635322d656539302d373066352d396664342d313531343938656361633531122430316132663635322d656333392d373465332d626533322d3761633562636665366133311a077265766f6b6564', '00-96087ae2d84152313f5b1891e51ccae2-de233ee7f81d434c-01', 1, 'waiting', NULL, '2027-01-08 17:22:39.93293+00', '2027-01-08 17:22:39.93293+00');
INSERT INTO notification.dead_letters VALUES ('01a2f652-f8bf-714c-bd82-6791fcfbc2b8', '01a2f652-f8b2-747d-9b37-42f729ac0b42', 'organisation.access-callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.application.callback.v1', 'usher/organisation', '01a2f652-f23f-73ea-8e17-39397885f165', '2027-01-08 17:22:42.482759+00', '\x0a2430316132663635322d663233662d373365612d386531372d333933393738383566313635122465636337616638662d393563372d343862392d386364322d363963383765393661656661', '00-ac8caf98cc2443f1d65df26b3adcdaab-0cfef4592b2d392d-01', 1, 'waiting', NULL, '2027-01-08 17:22:42.495803+00', '2027-01-08 17:22:42.495803+00');
INSERT INTO notification.deliveries VALUES ('01a0f356-f2a9-734d-9b33-c68673c29f21', '01a0f356-f299-7389-a828-82ab6e3ab4a7', 'vera@example.com', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f299-7389-a828-82aae578034d', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a0f356-f2a9-734d-9b33-c687ece87233', NULL, '<01a0f356-f2a9-734d-9b33-c68673c29f21.ixiCwmV-rng4JYdSZImSfmzphSYmI-Q6Z1IMFRQW3OQ@localhost.localdomain>', 1, 1, '2026-09-30 17:22:36.827602+00', 'organisation.invitation.created.v1', '\x0a2430316130663335362d663239392d373338392d613832382d383261616535373830333464122430316130663335362d663237662d373132372d383764342d3537393935653839653363651801222430316130663335362d663237662d373132372d383764342d353739393565383965336365', 0, 0, 2, NULL, '2026-09-30 17:22:36.84134+00', '2026-09-30 17:22:36.851593+00', '1c9daccf-5f62-4a96-98ed-f3a753d17a60');
INSERT INTO notification.deliveries VALUES ('01a28f53-b5c3-76c5-a6a2-ef7c0d00be44', '01a28f53-b5b4-7198-bf05-b38e9b587c97', 'vera@example.com', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', NULL, NULL, 'invitation-existing-user', 'en', 'sent', '', 1, '', '01a28f53-b5c3-76c5-a6a2-ef7df635333c', NULL, '<01a28f53-b5c3-76c5-a6a2-ef7c0d00be44.EFTc2LEUF5nwEGyOaoYVr42jCLjg70qZOVbHFdsXGMQ@localhost.localdomain>', 1, 1, '2026-12-19 17:22:37.62151+00', 'organisation.invitation.created.v1', '\x0a2430316132386635332d623562342d373139382d626630352d623338643461323862663062122430316130663335362d663237662d373132372d383764342d3537393935653839653363651801222430316130663335362d663237662d373132372d383764342d353739393565383965336365', 0, 0, 2, NULL, '2026-12-19 17:22:37.635412+00', '2026-12-19 17:22:37.645754+00', '1c9daccf-5f62-4a96-98ed-f3a753d17a60');
INSERT INTO notification.deliveries VALUES ('01a2f12c-8cf4-7750-8387-e5d0b1aa37ff', '01a2f12c-8ce3-71d9-aec9-f04625f21011', 'wim@example.com', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', NULL, NULL, 'invitation-new-user', 'en', 'suppressed', 'restore_held', 1, 'transient error (451): later', NULL, NULL, '<01a2f12c-8cf4-7750-8387-e5d0b1aa37ff.i1GF0XdUJtgdMXfyQYa25duy2nclB0O0PdyOU2V6ny4@localhost.localdomain>', 1, 1, '2027-01-07 17:22:38.436892+00', 'organisation.invitation.created.v1', '\x0a2430316132663132632d386365332d373164392d616563392d663034353439666365653035122430316130663335362d663237662d373132372d383764342d3537393935653839653363651801222430316130663335362d663237662d373132372d383764342d353739393565383965336365', 1, 0, 3, NULL, '2027-01-07 17:22:38.452862+00', '2027-01-08 17:22:38.667902+00', 'da63ceca-9eec-420d-922f-9ca14c9feb7a');
INSERT INTO notification.deliveries VALUES ('01a2f652-ec11-7171-8787-83dbff457c0d', '01a2f652-e9c7-73bf-8b24-cc211cc89821', 'wim@example.com', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', NULL, NULL, 'invitation-reminder', 'en', 'suppressed', 'restore_held', 0, '', NULL, NULL, '<01a2f652-ec11-7171-8787-83dbff457c0d.-El4itPeovzVrWoWlcCkv_R5k3SubIOi66Vegwon7rA@localhost.localdomain>', 1, 1, '2027-01-08 17:22:39.19561+00', 'organisation.invitation.reminded.v1', '\x0a2430316132663132632d386365332d373164392d616563392d663034353439666365653035122430316130663335362d663237662d373132372d383764342d3537393935653839653363651801222430316130663335362d663237662d373132372d383764342d353739393565383965336365', 0, 0, 1, NULL, '2027-01-08 17:22:39.248317+00', '2027-01-08 17:22:39.248317+00', 'da63ceca-9eec-420d-922f-9ca14c9feb7a');
INSERT INTO notification.deliveries VALUES ('01a2f652-ec65-75ad-a6f6-35e9320be55f', '01a2f652-ec5a-77ca-8db2-8e311b0e17ae', 'dean@example.com', '01a2f652-ec20-760e-b48f-518fdb8c311a', '01a2f652-ec5a-77ca-8db2-8e3053821b43', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-ec65-75ad-a6f6-35eabe68a07a', NULL, '<01a2f652-ec65-75ad-a6f6-35e9320be55f.gjSFJ7Ig8BGpdFeVPfXpZsB7Qylb5pRhtM39aQWZ8fM@localhost.localdomain>', 1, 1, '2027-01-08 17:22:39.323467+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d656335612d373763612d386462322d386533303533383231623433122430316132663635322d656332302d373630652d623438662d3531386664623863333131611801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:39.33326+00', '2027-01-08 17:22:39.342276+00', '06a72059-81ed-4394-b6fb-fb4936af7ad9');
INSERT INTO notification.deliveries VALUES ('01a2f652-ed28-7627-847a-52cf1430b7da', '01a2f652-ed1e-70e2-bdde-7945bfa80b06', 'ada@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ed1e-70e2-bdde-7944c8460d65', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-ed28-7627-847a-52d0f41f15e6', NULL, '<01a2f652-ed28-7627-847a-52cf1430b7da.xR0TJ0ThDRp2yhCOjpBjT6xH1m_nSernee7S5vXaU7g@localhost.localdomain>', 1, 1, '2027-01-08 17:22:39.519528+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d656431652d373065322d626464652d373934346338343630643635122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:39.52886+00', '2027-01-08 17:22:39.536032+00', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9');
INSERT INTO notification.deliveries VALUES ('01a2f652-edce-73ab-b6d2-c60c1dfd6cda', '01a2f652-edb6-75cd-8e49-651c626e511e', 'dean@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-edac-73b6-881c-e8ea682eb259', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', '01a2f652-edce-73ab-b6d2-c60ded8e4a57', NULL, '<01a2f652-edce-73ab-b6d2-c60c1dfd6cda.SdskBlV57_F_Yp9A8HV20nlXvTO6SljiV-uovjT8nyk@localhost.localdomain>', 1, 0, '2027-01-08 17:22:39.67088+00', 'organisation.access_request.mail.v1', '\x0a2430316132663635322d656461632d373362362d383831632d653865613638326562323539122430316132663635322d656333392d373465332d626533322d3761633562636665366133311a2430366137323035392d383165642d343339342d623666622d66623439333661663761643920022a2430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:39.694293+00', '2027-01-08 17:22:39.70597+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-edd2-75ad-9366-e730a66e4682', '01a2f652-edb6-75cd-8e49-651b51a81705', 'owner@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-edac-73b6-881c-e8ea682eb259', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', '01a2f652-edd2-75ad-9366-e731c6f768c3', NULL, '<01a2f652-edd2-75ad-9366-e730a66e4682.vlleUrVRLOe8RtiHYOI3iWBf7tSjojNULsXJ-zhhzaQ@localhost.localdomain>', 1, 0, '2027-01-08 17:22:39.670808+00', 'organisation.access_request.mail.v1', '\x0a2430316132663635322d656461632d373362362d383831632d653865613638326562323539122430316132663635322d656333392d373465332d626533322d3761633562636665366133311a2430316130663335362d663130312d373564622d623935642d38313864363965393263626620022a2430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:39.697673+00', '2027-01-08 17:22:39.712444+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-edd2-75ad-9366-e7328a546c28', '01a2f652-edb5-77c6-ac01-ee3b5f39257e', 'ada@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-edac-73b6-881c-e8ea682eb259', NULL, 'access-request-received', 'en', 'sent', '', 1, '', '01a2f652-edd2-75ad-9366-e7335ce9960e', NULL, '<01a2f652-edd2-75ad-9366-e7328a546c28.10Da2WoiITYeDewQf8-X2VzNQeAnzgt0LSrZDBCm958@localhost.localdomain>', 1, 0, '2027-01-08 17:22:39.669735+00', 'organisation.access_request.mail.v1', '\x0a2430316132663635322d656461632d373362362d383831632d653865613638326562323539122430316132663635322d656333392d373465332d626533322d3761633562636665366133311a2465643766653337662d633633392d343539392d616534642d39613330306635623963643920012a2430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:39.697673+00', '2027-01-08 17:22:39.712444+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-ee18-70b8-8ac7-04498dea330f', '01a2f652-ee0d-7336-a4d2-89261c9a422f', 'ada@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 'new-device', 'en', 'sent', '', 1, '', '01a2f652-ee18-70b8-8ac7-044a3005da88', NULL, '<01a2f652-ee18-70b8-8ac7-04498dea330f.Bn8Pn9W9P3KFl1C-2QXeDPAmjX_nyrRdjRUJJjxxndw@localhost.localdomain>', 1, 0, '2027-01-08 17:22:39.757717+00', 'identity.account.mail.v1', '\x0803122430316132663635322d656530642d373333362d613464322d383932353637386363353864', 0, 0, 2, NULL, '2027-01-08 17:22:39.768437+00', '2027-01-08 17:22:39.776289+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-ee9d-7525-8753-46094a223442', '01a2f652-ee90-70f5-9fd4-1515e178cc6c', 'heidi@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ee90-70f5-9fd4-151498ecac51', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-ee9d-7525-8753-460a48ca4a5a', NULL, '<01a2f652-ee9d-7525-8753-46094a223442.gjupSW5jzk5gQUpmJH2H44QDs2pmLe1g90lx5h4xZyc@localhost.localdomain>', 1, 1, '2027-01-08 17:22:39.890173+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d656539302d373066352d396664342d313531343938656361633531122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:39.901027+00', '2027-01-08 17:22:39.90691+00', '9234d22e-83fd-4f9d-9440-aae1bab5fef7');
INSERT INTO notification.deliveries VALUES ('01a2f652-ef8e-70b4-93f9-23cdc903fd02', '01a2f652-ef07-7703-aea6-26221e4ea92e', 'judy@example.com', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '01a2f652-ef07-7703-aea6-26212b9f0b5e', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-ef8e-70b4-93f9-23ce71c00da1', NULL, '<01a2f652-ef8e-70b4-93f9-23cdc903fd02.URSrq2oTPAABVWCXqYJ-omoLgYobVMWNwjtYhsEB0n4@localhost.localdomain>', 1, 1, '2027-01-08 17:22:40.008529+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d656630372d373730332d616561362d323632313262396630623565122430316132663635322d656566332d373164332d623664612d3461653965323065396436621801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:40.142695+00', '2027-01-08 17:22:40.259055+00', '2a201c79-0ab4-4041-a575-dd58cb4c9141');
INSERT INTO notification.deliveries VALUES ('01a2f652-f09a-7794-95e2-fc5046038a37', '01a2f652-f093-708d-94d9-189ae495ccb8', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'sign-in-code', 'en', 'sent', '', 1, '', '01a2f652-f09a-7794-95e2-fc518ffb4b48', NULL, '<01a2f652-f09a-7794-95e2-fc5046038a37.1r1FjZFD-nehC3H7sm9AQCCNN-oOjHeXYPJj-RJjRtI@localhost.localdomain>', 1, 0, '2027-01-08 17:22:40.403785+00', 'identity.account.mail.v1', '\x080d122430316132663635322d663039332d373038642d393464392d313839393631626564633166', 0, 0, 2, NULL, '2027-01-08 17:22:40.410578+00', '2027-01-08 17:22:40.415664+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-f0c7-75bd-9233-190a924f78c9', '01a2f652-f0bc-7307-8106-f0a0778cd6b2', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'factors-changed', 'en', 'sent', '', 1, '', '01a2f652-f0c7-75bd-9233-190b7899b4ae', NULL, '<01a2f652-f0c7-75bd-9233-190a924f78c9.WdZ_YRSHp0jXBzPPwqUPDzRa36W3mFtPU3KOMiKF_y0@localhost.localdomain>', 1, 0, '2027-01-08 17:22:40.4448+00', 'identity.account.mail.v1', '\x080e122430316132663635322d663062622d373331302d613837332d326666373233343563386238', 0, 0, 2, NULL, '2027-01-08 17:22:40.455913+00', '2027-01-08 17:22:40.470999+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-f0ed-769f-acb5-a7b893bd62e8', '01a2f652-f0e4-7404-b8e8-e1336d924fa2', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'factors-changed', 'en', 'sent', '', 1, '', '01a2f652-f0ed-769f-acb5-a7b91f01345e', NULL, '<01a2f652-f0ed-769f-acb5-a7b893bd62e8.zpHfQG-xLKE-dNDHd5mFBABQcNF_Gh8aSUZ7Ali1Arc@localhost.localdomain>', 1, 0, '2027-01-08 17:22:40.484562+00', 'identity.account.mail.v1', '\x080e122430316132663635322d663065332d373232382d613736632d373435326464346330646232', 0, 0, 2, NULL, '2027-01-08 17:22:40.493193+00', '2027-01-08 17:22:40.501087+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-f127-72f7-9ec2-4a3650ba6543', '01a2f652-f11c-74dc-b70e-3eb660d70ed8', 'ken@staff.example', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-f127-72f7-9ec2-4a37bb1d7a15', NULL, '<01a2f652-f127-72f7-9ec2-4a3650ba6543.Yj2s4sCHIyJUcQLith0vgoSAlJa7chH78IcXpWYIk-s@localhost.localdomain>', 1, 1, '2027-01-08 17:22:40.542149+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d663131632d373464632d623730652d336562353662613630303565122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:40.551611+00', '2027-01-08 17:22:40.557552+00', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b');
INSERT INTO notification.deliveries VALUES ('01a2f652-f17d-70b4-8647-c62e0cedfe9d', '01a2f652-f171-7768-b276-91c381cef343', 'lena@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-f171-7768-b276-91c2cc006d19', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-f17d-70b4-8647-c62f07e06370', NULL, '<01a2f652-f17d-70b4-8647-c62e0cedfe9d.GT-kKmcwK3FVdN_GpDkhusqoTA3ePPsKa9PquXV6T3A@localhost.localdomain>', 1, 1, '2027-01-08 17:22:40.626989+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d663137312d373736382d623237362d393163326363303036643139122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:40.637716+00', '2027-01-08 17:22:40.643746+00', 'a7d6c7e4-dd9e-4df3-88af-9b69b85f8ddc');
INSERT INTO notification.deliveries VALUES ('01a2f652-f2b1-73fe-8ec9-4148b08009a1', '01a2f652-f2a7-75b7-8f83-dfe6e6a46d97', 'rita@example.com', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-f2b1-73fe-8ec9-41494a19ed0c', NULL, '<01a2f652-f2b1-73fe-8ec9-4148b08009a1.cEtqP_JotORlbcfM94r7E5qovZ4qWvg2oA4gcPtIIiM@localhost.localdomain>', 1, 1, '2027-01-08 17:22:40.936434+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d663261372d373562372d386638332d646665356233646635323430122430316132663635322d663232312d373238372d386638372d3631393565363965376434331801222430316132663635322d663232312d373238372d386638372d363139356536396537643433', 0, 0, 2, NULL, '2027-01-08 17:22:40.945322+00', '2027-01-08 17:22:40.952102+00', 'c2421579-6ff4-4b76-96df-6cdcfd6ddfc5');
INSERT INTO notification.deliveries VALUES ('01a2f652-f8de-73c5-8db5-4a70403d7955', '01a2f652-f8d6-749e-bcc6-e30923e7880b', 'uma@example.com', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-f8de-73c5-8db5-4a714224f014', NULL, '<01a2f652-f8de-73c5-8db5-4a70403d7955.5tF-ghkjVLZQF8VMmpgSAHBeArtJwNC0Kheliylu28s@localhost.localdomain>', 1, 1, '2027-01-08 17:22:42.519215+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d663864362d373439652d626363362d653330386361626434626130122430316130663335362d663237662d373132372d383764342d3537393935653839653363651801222430316130663335362d663237662d373132372d383764342d353739393565383965336365', 0, 0, 2, NULL, '2027-01-08 17:22:42.526452+00', '2027-01-08 17:22:42.53299+00', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf');
INSERT INTO notification.deliveries VALUES ('01a2f652-fab3-7493-9295-83e6ff310a10', '01a2f652-faab-7453-b51a-8948ea00abc5', 'yara@example.com', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-faab-7453-b51a-8947a645e227', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fab3-7493-9295-83e7b5313102', NULL, '<01a2f652-fab3-7493-9295-83e6ff310a10.zBVNqpNB4j5C0WrL6tGys8lZl8fzf4CWgW98dG99QZY@localhost.localdomain>', 1, 1, '2027-01-08 17:22:42.988204+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666161622d373435332d623531612d383934376136343565323237122430316132663635322d666138612d373065312d396565322d3461326137366632313535381801222430316132663635322d666138612d373065312d396565322d346132613736663231353538', 0, 0, 2, NULL, '2027-01-08 17:22:42.995582+00', '2027-01-08 17:22:43.00229+00', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc');
INSERT INTO notification.deliveries VALUES ('01a2f652-fbe7-7428-bf51-980d3a0dcdc5', '01a2f652-fbe2-72a1-b520-ec52548787f6', 'yara@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'new-device', 'en', 'sent', '', 1, '', '01a2f652-fbe7-7428-bf51-980ed1ed3a98', NULL, '<01a2f652-fbe7-7428-bf51-980d3a0dcdc5.Lq8nNHOVCm1uytinRlczRDQeyKx-WJQaczOZHn1fRaQ@localhost.localdomain>', 1, 0, '2027-01-08 17:22:43.298288+00', 'identity.account.mail.v1', '\x0803122430316132663635322d666265312d373336302d386262302d626465333630343432613464', 0, 0, 2, NULL, '2027-01-08 17:22:43.303043+00', '2027-01-08 17:22:43.309939+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-fc28-74dd-8ffd-f0539696ee65', '01a2f652-fc1f-7365-b0c8-e2f48b6d943d', 'zoe@example.com', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fc28-74dd-8ffd-f054ac522650', NULL, '<01a2f652-fc28-74dd-8ffd-f0539696ee65.rUz_gFrpago4E3DJXrnVkcftcZxbJzCKH3EzafjibKs@localhost.localdomain>', 1, 1, '2027-01-08 17:22:43.360665+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666331662d373336352d623063382d653266336437613633653131122430316132663635322d666139392d373362622d616639662d3137646162653162636537661801222430316132663635322d666138612d373065312d396565322d346132613736663231353538', 0, 0, 2, NULL, '2027-01-08 17:22:43.368016+00', '2027-01-08 17:22:43.374311+00', '7773d96a-5646-41f2-9c1b-679e198c1756');
INSERT INTO notification.deliveries VALUES ('01a2f652-fc6c-72c3-9318-7fa343188168', '01a2f652-fc63-75d3-8685-c204613dc936', 'quinn@example.com', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', '01a2f652-fc63-75d3-8685-c2037de621e4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fc6c-72c3-9318-7fa44b7859d4', NULL, '<01a2f652-fc6c-72c3-9318-7fa343188168.yB0DJQ0bodUdhmhRa-Kq5Dhub8Zs7XsVLyKZwiMiS0A@localhost.localdomain>', 1, 1, '2027-01-08 17:22:43.428987+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666336332d373564332d383638352d633230333764653632316534122430316132663635322d666139392d373362622d616639662d3137646162653162636537661801222430316132663635322d666138612d373065312d396565322d346132613736663231353538', 0, 0, 2, NULL, '2027-01-08 17:22:43.436359+00', '2027-01-08 17:22:43.441671+00', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36');
INSERT INTO notification.deliveries VALUES ('01a2f652-fcbd-76af-ade6-7c938bb5c736', '01a2f652-fcb5-759a-9eb4-e65a5834ff83', 'sam@example.com', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fcbd-76af-ade6-7c949ac99e1d', NULL, '<01a2f652-fcbd-76af-ade6-7c938bb5c736.fVbOBq4lFeB9OKOQ0NGU_uIgYFVnbdkg0AUW5Y24Evc@localhost.localdomain>', 1, 1, '2027-01-08 17:22:43.51008+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666362352d373539612d396562342d653635393165363037626266122430316132663635322d666361332d373039652d613261352d3737376261316162663831661801222430316132663635322d666361332d373039652d613261352d373737626131616266383166', 0, 0, 2, NULL, '2027-01-08 17:22:43.517132+00', '2027-01-08 17:22:43.523491+00', '9dca13a7-4506-49dc-b006-0e051038a670');
INSERT INTO notification.deliveries VALUES ('01a2f652-fd7a-70da-a844-0ceb4b00b6e9', '01a2f652-fd72-7283-8480-bfeb652da8f5', 'ann@campus.example', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fd72-7283-8480-bfeac59bb4e6', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fd7a-70da-a844-0cec609208e3', NULL, '<01a2f652-fd7a-70da-a844-0ceb4b00b6e9.6Sj7JsYaqG6Yruh6usBArCtjEH6toJD3WJMjS9mFqLY@localhost.localdomain>', 1, 1, '2027-01-08 17:22:43.699762+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666437322d373238332d383438302d626665616335396262346536122430316132663635322d666433622d373537332d613938342d6231323365306331326466391801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:43.70639+00', '2027-01-08 17:22:43.712918+00', '13cdcf55-14c5-4e98-97d3-d8783fbdee12');
INSERT INTO notification.deliveries VALUES ('01a2f652-fdf4-7534-a3c0-0c4f5adb7a34', '01a2f652-fdec-7311-8968-4217b09b098a', 'bea@campus.example', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fdec-7311-8968-421656322049', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fdf4-7534-a3c0-0c5053f7beaf', NULL, '<01a2f652-fdf4-7534-a3c0-0c4f5adb7a34.yLS79Gg_fDvrqcBr0czNziZUb1QfwDxcDqGngnm5Xiw@localhost.localdomain>', 1, 1, '2027-01-08 17:22:43.821248+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666465632d373331312d383936382d343231363536333232303439122430316132663635322d666433622d373537332d613938342d6231323365306331326466391801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:43.828391+00', '2027-01-08 17:22:43.833611+00', '1e0f2d99-a09e-4f2f-b378-672fe14c2770');
INSERT INTO notification.deliveries VALUES ('01a2f652-fe71-7332-b93d-bf3c675fa73d', '01a2f652-fe67-7047-8454-85c0e626fe11', 'cat@campus.example', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fe67-7047-8454-85bfe45914a6', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-fe71-7332-b93d-bf3d986e8690', NULL, '<01a2f652-fe71-7332-b93d-bf3c675fa73d.Kr5c5gV-m2gVHoSmRqfHvtNKgpKdhGSuos1jiSdlU2Y@localhost.localdomain>', 1, 1, '2027-01-08 17:22:43.944772+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666536372d373034372d383435342d383562666534353931346136122430316132663635322d666433622d373537332d613938342d6231323365306331326466391801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:43.953608+00', '2027-01-08 17:22:43.95909+00', '284710bb-4027-4b34-ae0b-dd50add9acde');
INSERT INTO notification.deliveries VALUES ('01a2f652-feed-7139-977e-bc54609a6286', '01a2f652-fee4-7234-b9d8-e5f866858746', 'dot@campus.example', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fee4-7234-b9d8-e5f71030c943', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-feed-7139-977e-bc55e09541eb', NULL, '<01a2f652-feed-7139-977e-bc54609a6286.qNcOCtayf7Tn2f9pRDdHEAhV0XPZNJ0DdRj_ER5_sIg@localhost.localdomain>', 1, 1, '2027-01-08 17:22:44.069719+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666565342d373233342d623964382d653566373130333063393433122430316132663635322d666433622d373537332d613938342d6231323365306331326466391801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:44.077897+00', '2027-01-08 17:22:44.082886+00', 'e548cc25-c395-4b45-b32e-17c1175a9626');
INSERT INTO notification.deliveries VALUES ('01a2f652-ff56-7762-a423-bc3af434261c', '01a2f652-ff36-7043-9a73-313135d57afc', 'owner@example.com', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, NULL, '01a0f356-f101-75db-b95d-818d69e92cbf', 'access-review-asked', 'en', 'sent', '', 1, '', '01a2f652-ff56-7762-a423-bc3bfd3f44c1', NULL, '<01a2f652-ff56-7762-a423-bc3af434261c.t9TPjFyJ4pWNLZrUZt6gpzehNuhcHb7wALUr1hD5Mu0@localhost.localdomain>', 1, 0, '2027-01-08 17:22:44.150107+00', 'organisation.access_review.mail.v1', '\x0a2430316132663635322d663964352d373165342d623538612d373936366138303863396437122430316130663335362d663130312d373564622d623935642d3831386436396539326362661801222430316130663335362d663237662d373132372d383764342d353739393565383965336365', 0, 0, 2, NULL, '2027-01-08 17:22:44.182088+00', '2027-01-08 17:22:44.189032+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f652-ff7d-7000-abe7-63d86d1a8584', '01a2f652-ff74-77df-a6d2-104488eb8fe1', 'eli@example.com', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-ff74-77df-a6d2-1043a9eebae4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f652-ff7d-7000-abe7-63d98a503721', NULL, '<01a2f652-ff7d-7000-abe7-63d86d1a8584.-xVDva1__7Bkdv2YFDnY3oNJ49-ElpSzg-k--8LHljQ@localhost.localdomain>', 1, 1, '2027-01-08 17:22:44.213464+00', 'organisation.invitation.created.v1', '\x0a2430316132663635322d666637342d373764662d613664322d313034336139656562616534122430316132663635322d666433622d373537332d613938342d6231323365306331326466391801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:44.22147+00', '2027-01-08 17:22:44.228069+00', '5ee89565-e7ad-428e-a225-3a376c7653a6');
INSERT INTO notification.deliveries VALUES ('01a2f653-001d-72fc-a8ab-04c6644bb959', '01a2f653-0019-7721-b711-4d7c0fcbd4cd', 'eli@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '5ee89565-e7ad-428e-a225-3a376c7653a6', 'new-device', 'en', 'sent', '', 1, '', '01a2f653-001d-72fc-a8ab-04c7afc97697', NULL, '<01a2f653-001d-72fc-a8ab-04c6644bb959.4WWXFLNBe_IVFzKGr-WqIh_AmGiM4dKnEK1xksLRxXQ@localhost.localdomain>', 1, 0, '2027-01-08 17:22:44.37711+00', 'identity.account.mail.v1', '\x0803122430316132663635332d303031382d373037372d613961622d633531396232333135626437', 0, 0, 2, NULL, '2027-01-08 17:22:44.381849+00', '2027-01-08 17:22:44.388048+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f653-003f-75c0-9e43-d6ff9b14ba71', '01a2f653-003a-72ec-9b30-63f247b38174', 'eli@campus.example', '00000000-0000-0000-0000-000000000000', NULL, NULL, '5ee89565-e7ad-428e-a225-3a376c7653a6', 'address-confirmation', 'en', 'sent', '', 1, '', '01a2f653-003f-75c0-9e43-d70022f0f104', NULL, '<01a2f653-003f-75c0-9e43-d6ff9b14ba71.mU_DqF7UG1wTmyCJVRM9Va9I-ZHxlU7ZkLt881DLDZI@localhost.localdomain>', 1, 0, '2027-01-08 17:22:44.410762+00', 'identity.account.mail.v1', '\x0804122430316132663635332d303033392d373163392d626265382d633734653534306438633862', 0, 0, 2, NULL, '2027-01-08 17:22:44.415253+00', '2027-01-08 17:22:44.42169+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f653-0065-76b4-8709-4e0fbe87453d', '01a2f653-005d-739b-8ac7-3962fb27251e', 'eli@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '5ee89565-e7ad-428e-a225-3a376c7653a6', 'address-changed', 'en', 'sent', '', 1, '', '01a2f653-0065-76b4-8709-4e10312ba5e0', NULL, '<01a2f653-0065-76b4-8709-4e0fbe87453d.x5k4KRbTWiLxhPLAWcVVczXKWo8HUtSP8yZTADm53yM@localhost.localdomain>', 1, 0, '2027-01-08 17:22:44.445873+00', 'identity.account.mail.v1', '\x0805122430316132663635332d303035642d373339622d386163372d333936313233626166313433', 0, 0, 2, NULL, '2027-01-08 17:22:44.453845+00', '2027-01-08 17:22:44.461609+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f653-0083-7125-968d-a2873d222efa', '01a2f653-007b-77b5-ac68-26b1b0e1e9bf', 'eli@campus.example', '00000000-0000-0000-0000-000000000000', NULL, NULL, '5ee89565-e7ad-428e-a225-3a376c7653a6', 'address-reclaimed', 'en', 'sent', '', 1, '', '01a2f653-0083-7125-968d-a288d5b916ae', NULL, '<01a2f653-0083-7125-968d-a2873d222efa.0kR0lBG7fkkFiyz-G62KGJQ04PupnyuB7hEbi4jf82c@localhost.localdomain>', 1, 0, '2027-01-08 17:22:44.475979+00', 'identity.account.mail.v1', '\x0809122430316132663635332d303037622d373762352d616336382d323662306665303262303631', 0, 0, 2, NULL, '2027-01-08 17:22:44.483239+00', '2027-01-08 17:22:44.492025+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f653-0210-72cb-bb21-a36cc1977b05', '01a2f653-0207-76e2-9f57-a556aa025669', 'hana@example.com', '01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f653-0207-76e2-9f57-a5552be800d1', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f653-0210-72cb-bb21-a36dc570cafe', NULL, '<01a2f653-0210-72cb-bb21-a36cc1977b05.p_sTKDsI7WjcDHBqYmN9MmCTjXcdrJCLUZOXxVFEayw@localhost.localdomain>', 1, 1, '2027-01-08 17:22:44.872665+00', 'organisation.invitation.created.v1', '\x0a2430316132663635332d303230372d373665322d396635372d613535353262653830306431122430316132663635322d666434612d373465342d613438342d3234363332623739313633661801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:44.880415+00', '2027-01-08 17:22:44.887205+00', 'b8b96427-8a0d-4350-922c-31848788ecc2');
INSERT INTO notification.deliveries VALUES ('01a2f653-02b6-764a-b2a9-707fd276f8d0', '01a2f653-02b1-7259-a476-08fb7e083817', 'hana@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'b8b96427-8a0d-4350-922c-31848788ecc2', 'new-device', 'en', 'sent', '', 1, '', '01a2f653-02b6-764a-b2a9-7080d91f943f', NULL, '<01a2f653-02b6-764a-b2a9-707fd276f8d0.tEymi5eGBWfpdyoi_XLTW3hzZYgMHY5ujBKY9vc41_s@localhost.localdomain>', 1, 0, '2027-01-08 17:22:45.041732+00', 'identity.account.mail.v1', '\x0803122430316132663635332d303262312d373235392d613437362d303866616164313536396234', 0, 0, 2, NULL, '2027-01-08 17:22:45.046785+00', '2027-01-08 17:22:45.055284+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f653-0309-7098-a2f0-c7ca23f4e50c', '01a2f653-0303-75d1-8388-8f81ec85c75c', 'owner@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '01a0f356-f101-75db-b95d-818d69e92cbf', 'new-device', 'en', 'sent', '', 1, '', '01a2f653-0309-7098-a2f0-c7cbac42023a', NULL, '<01a2f653-0309-7098-a2f0-c7ca23f4e50c.bh1WXRrPunutkjDYnzRYJIAS-SHKg5KH4uY2MyNrpNc@localhost.localdomain>', 1, 0, '2027-01-08 17:22:45.123245+00', 'identity.account.mail.v1', '\x0803122430316132663635332d303330322d373634312d613566342d643232626137653032376637', 0, 0, 2, NULL, '2027-01-08 17:22:45.129305+00', '2027-01-08 17:22:45.135338+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2f653-0332-7612-bf4e-80801816b1b9', '01a2f653-0329-768d-aa24-f0375513df11', 'jonas@example.com', '01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f653-0329-768d-aa24-f0365b30f301', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f653-0332-7612-bf4e-8081c5d5e7b6', NULL, '<01a2f653-0332-7612-bf4e-80801816b1b9.NEzj3YsVY5cFXpWMMCPa4lk14ihoFtysxvHTOvctjdM@localhost.localdomain>', 1, 1, '2027-01-08 17:22:45.16281+00', 'organisation.invitation.created.v1', '\x0a2430316132663635332d303332392d373638642d616132342d663033363562333066333031122430316132663635322d666434612d373465342d613438342d3234363332623739313633661801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:45.170267+00', '2027-01-08 17:22:45.175796+00', '39a1548a-9215-4772-8060-312247bff8b7');
INSERT INTO notification.deliveries VALUES ('01a2f653-03a2-7218-917a-f7bedb9aaefe', '01a2f653-0397-7077-99e2-d71643eedf1e', 'ines@students.example', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f653-0397-7077-99e2-d7153fff1ba0', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f653-03a2-7218-917a-f7bf28610095', NULL, '<01a2f653-03a2-7218-917a-f7bedb9aaefe.ey82KrSCzsc0zJ5cXGmvsBJtaakvRNq2Xklu1pY0SPU@localhost.localdomain>', 1, 1, '2027-01-08 17:22:45.272663+00', 'organisation.invitation.created.v1', '\x0a2430316132663635332d303339372d373037372d393965322d643731353366666631626130122430316132663635322d666433622d373537332d613938342d6231323365306331326466391801222430316132663635322d666433622d373537332d613938342d623132336530633132646639', 0, 0, 2, NULL, '2027-01-08 17:22:45.282475+00', '2027-01-08 17:22:45.288056+00', '994056bf-002b-4b18-8ce8-359e88d9d875');
INSERT INTO notification.deliveries VALUES ('01a2f653-051f-7302-bdaa-3221190e05f9', '01a2f653-0517-745d-9cbe-3fb0d3731dd6', 'eve@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f653-0517-745d-9cbe-3faf078d856e', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2f653-051f-7302-bdaa-32227c08392d', NULL, '<01a2f653-051f-7302-bdaa-3221190e05f9.SE4jvokOshmWjI3uitmLqLNG_1v-XdyXs2xXDJbb1X4@localhost.localdomain>', 1, 1, '2027-01-08 17:22:45.656279+00', 'organisation.invitation.created.v1', '\x0a2430316132663635332d303531372d373435642d396362652d336661663037386438353665122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 0, 0, 2, NULL, '2027-01-08 17:22:45.663288+00', '2027-01-08 17:22:45.669529+00', '07c47082-da3e-4b32-a0c2-95016c63d7db');
INSERT INTO notification.deliveries VALUES ('01a2f653-053a-720a-825c-18819f5342ed', '01a2f653-0531-73ab-90eb-542166c3a2d3', 'frank@example.com', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f653-0531-73ab-90eb-54206fe14ac3', NULL, NULL, 'invitation-new-user', 'en', 'queued', 'delayed', 1, 'transient error (451): later', '01a2f653-053a-720a-825c-18828c37547f', NULL, '<01a2f653-053a-720a-825c-18819f5342ed.9qYHFNw6jYXMcOFmUS7tpLOzn3xgNIzbVqSqgewILOQ@localhost.localdomain>', 1, 1, '2027-01-08 17:22:45.682376+00', 'organisation.invitation.created.v1', '\x0a2430316132663635332d303533312d373361622d393065622d353432303666653134616333122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', 1, 0, 2, '2027-01-08 18:27:45.699401+00', '2027-01-08 17:22:45.690278+00', '2027-01-08 17:22:45.699401+00', 'f254eddd-29c3-4f38-a659-44ebcef1636e');
INSERT INTO notification.delivery_attempts VALUES ('01a0f356-f2a9-734d-9b33-c68673c29f21', 1, 1, '2026-09-30 17:22:36.84134+00', '2026-09-30 17:22:36.851593+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a28f53-b5c3-76c5-a6a2-ef7c0d00be44', 1, 1, '2026-12-19 17:22:37.635412+00', '2026-12-19 17:22:37.645754+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f12c-8cf4-7750-8387-e5d0b1aa37ff', 1, 1, '2027-01-07 17:22:38.452862+00', '2027-01-07 17:22:38.465859+00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ec65-75ad-a6f6-35e9320be55f', 1, 1, '2027-01-08 17:22:39.33326+00', '2027-01-08 17:22:39.342276+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ed28-7627-847a-52cf1430b7da', 1, 1, '2027-01-08 17:22:39.52886+00', '2027-01-08 17:22:39.536032+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-edce-73ab-b6d2-c60c1dfd6cda', 1, 1, '2027-01-08 17:22:39.694293+00', '2027-01-08 17:22:39.70597+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-edd2-75ad-9366-e730a66e4682', 1, 1, '2027-01-08 17:22:39.697673+00', '2027-01-08 17:22:39.712444+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-edd2-75ad-9366-e7328a546c28', 1, 1, '2027-01-08 17:22:39.697673+00', '2027-01-08 17:22:39.712444+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ee18-70b8-8ac7-04498dea330f', 1, 1, '2027-01-08 17:22:39.768437+00', '2027-01-08 17:22:39.776289+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ee9d-7525-8753-46094a223442', 1, 1, '2027-01-08 17:22:39.901027+00', '2027-01-08 17:22:39.90691+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ef8e-70b4-93f9-23cdc903fd02', 1, 1, '2027-01-08 17:22:40.142695+00', '2027-01-08 17:22:40.259055+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f09a-7794-95e2-fc5046038a37', 1, 1, '2027-01-08 17:22:40.410578+00', '2027-01-08 17:22:40.415664+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f0c7-75bd-9233-190a924f78c9', 1, 1, '2027-01-08 17:22:40.455913+00', '2027-01-08 17:22:40.470999+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f0ed-769f-acb5-a7b893bd62e8', 1, 1, '2027-01-08 17:22:40.493193+00', '2027-01-08 17:22:40.501087+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f127-72f7-9ec2-4a3650ba6543', 1, 1, '2027-01-08 17:22:40.551611+00', '2027-01-08 17:22:40.557552+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f17d-70b4-8647-c62e0cedfe9d', 1, 1, '2027-01-08 17:22:40.637716+00', '2027-01-08 17:22:40.643746+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f2b1-73fe-8ec9-4148b08009a1', 1, 1, '2027-01-08 17:22:40.945322+00', '2027-01-08 17:22:40.952102+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-f8de-73c5-8db5-4a70403d7955', 1, 1, '2027-01-08 17:22:42.526452+00', '2027-01-08 17:22:42.53299+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fab3-7493-9295-83e6ff310a10', 1, 1, '2027-01-08 17:22:42.995582+00', '2027-01-08 17:22:43.00229+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fbe7-7428-bf51-980d3a0dcdc5', 1, 1, '2027-01-08 17:22:43.303043+00', '2027-01-08 17:22:43.309939+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fc28-74dd-8ffd-f0539696ee65', 1, 1, '2027-01-08 17:22:43.368016+00', '2027-01-08 17:22:43.374311+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fc6c-72c3-9318-7fa343188168', 1, 1, '2027-01-08 17:22:43.436359+00', '2027-01-08 17:22:43.441671+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fcbd-76af-ade6-7c938bb5c736', 1, 1, '2027-01-08 17:22:43.517132+00', '2027-01-08 17:22:43.523491+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fd7a-70da-a844-0ceb4b00b6e9', 1, 1, '2027-01-08 17:22:43.70639+00', '2027-01-08 17:22:43.712918+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fdf4-7534-a3c0-0c4f5adb7a34', 1, 1, '2027-01-08 17:22:43.828391+00', '2027-01-08 17:22:43.833611+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-fe71-7332-b93d-bf3c675fa73d', 1, 1, '2027-01-08 17:22:43.953608+00', '2027-01-08 17:22:43.95909+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-feed-7139-977e-bc54609a6286', 1, 1, '2027-01-08 17:22:44.077897+00', '2027-01-08 17:22:44.082886+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ff56-7762-a423-bc3af434261c', 1, 1, '2027-01-08 17:22:44.182088+00', '2027-01-08 17:22:44.189032+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f652-ff7d-7000-abe7-63d86d1a8584', 1, 1, '2027-01-08 17:22:44.22147+00', '2027-01-08 17:22:44.228069+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-001d-72fc-a8ab-04c6644bb959', 1, 1, '2027-01-08 17:22:44.381849+00', '2027-01-08 17:22:44.388048+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-003f-75c0-9e43-d6ff9b14ba71', 1, 1, '2027-01-08 17:22:44.415253+00', '2027-01-08 17:22:44.42169+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-0065-76b4-8709-4e0fbe87453d', 1, 1, '2027-01-08 17:22:44.453845+00', '2027-01-08 17:22:44.461609+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-0083-7125-968d-a2873d222efa', 1, 1, '2027-01-08 17:22:44.483239+00', '2027-01-08 17:22:44.492025+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-0210-72cb-bb21-a36cc1977b05', 1, 1, '2027-01-08 17:22:44.880415+00', '2027-01-08 17:22:44.887205+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-02b6-764a-b2a9-707fd276f8d0', 1, 1, '2027-01-08 17:22:45.046785+00', '2027-01-08 17:22:45.055284+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-0309-7098-a2f0-c7ca23f4e50c', 1, 1, '2027-01-08 17:22:45.129305+00', '2027-01-08 17:22:45.135338+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-0332-7612-bf4e-80801816b1b9', 1, 1, '2027-01-08 17:22:45.170267+00', '2027-01-08 17:22:45.175796+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-03a2-7218-917a-f7bedb9aaefe', 1, 1, '2027-01-08 17:22:45.282475+00', '2027-01-08 17:22:45.288056+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-051f-7302-bdaa-3221190e05f9', 1, 1, '2027-01-08 17:22:45.663288+00', '2027-01-08 17:22:45.669529+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2f653-053a-720a-825c-18819f5342ed', 1, 1, '2027-01-08 17:22:45.690278+00', '2027-01-08 17:22:45.699401+00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO notification.event_log VALUES ('01a2f653-04d5-7628-b1bf-4d28d4e5c6b8', 1, 3411318988253513728, 'notification.template.updated.v1', '01a2f652-ec20-760e-b48f-518fdb8c311a', '\x0a2430316132663635322d656332302d373630652d623438662d3531386664623863333131611a13696e7669746174696f6e2d6e65772d757365722202656e2801322430316130663335362d663130312d373564622d623935642d383138643639653932636266', '00-a7c0c9c5f2e9e43db02639647c5b054d-ecacd0e909ccfb62-01', '2027-01-08 17:22:45.589845+00');
INSERT INTO notification.event_log VALUES ('01a2f653-04fb-7219-815c-aff42369c63a', 2, 6569383633839123456, 'notification.sender.updated.v1', '01a2f652-ec20-760e-b48f-518fdb8c311a', '\x0a2430316132663635322d656332302d373630652d623438662d35313866646238633331316110011a2430316130663335362d663130312d373564622d623935642d383138643639653932636266', '00-5c40c6db23e22017edf1e7ec13d8f2c2-a9662316729e8fa2-01', '2027-01-08 17:22:45.627599+00');
INSERT INTO notification.event_log VALUES ('01a2f653-050b-726f-a40d-019eef0ec59a', 3, 4910871617903612928, 'notification.mail_action.taken.v1', '01a2f653-050a-7084-b282-2718e8911143', '\x0a137375707072657373696f6e732e637265617465122430303030303030302d303030302d303030302d303030302d3030303030303030303030301a2430316130663335362d663130312d373564622d623935642d38313864363965393263626628013a2430316132663635332d303530612d373038342d623238322d32373138653839313131343342066d616e75616c', '00-51e98ea7b1ab1dbe2e21c90f9dd89b2d-25ca54c7ca25d4b7-01', '2027-01-08 17:22:45.643908+00');
INSERT INTO notification.event_log_bounds VALUES (1, 3, 0, 0);
INSERT INTO notification.formats VALUES (2, '-- The column has no default, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.' || chr(10) || 'ALTER TABLE suppressions ADD COLUMN further_reason varchar(16);' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO notification.formats VALUES (3, '', '0.6.0+00d4fbc', 1);
INSERT INTO notification.formats VALUES (4, '-- The restores from a backup. Only the newest counts.' || chr(10) || 'CREATE TABLE restores (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    decision varchar(16)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- For the deletion of a root. Changes of templates wait while the table is read once.' || chr(10) || 'CREATE INDEX template_versions_application ON template_versions (application_id, organisation_id);' || chr(10) || '' || chr(10) || '-- For erasures. Deliveries wait while the table is read once: about a second for a million rows.' || chr(10) || 'CREATE INDEX deliveries_user_id ON deliveries (user_id) WHERE user_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The key that hashes erased addresses in `suppressions`, masked with each secret key that the service has had.' || chr(10) || 'CREATE TABLE suppression_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    masked_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- For erasures, and the download of personal data. Deliveries wait while the table is read once more.' || chr(10) || 'ALTER TABLE deliveries ADD COLUMN invitee_id uuid;' || chr(10) || 'CREATE INDEX deliveries_invitee_id ON deliveries (invitee_id) WHERE invitee_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO notification.formats VALUES (5, '-- The error with which a missed event last failed. No table is rewritten.' || chr(10) || 'ALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked' || chr(10) || '-- until the commit.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN planned_at timestamptz;' || chr(10) || '' || chr(10) || '-- Tells whether more than `skipped` events are unclaimed. As a stable function, it sees the table as it was before the' || chr(10) || '-- calling statement. Without the settings of claim_events, each call would read the pages that a backlog has emptied.' || chr(10) || 'CREATE FUNCTION has_unclaimed_events(due_at timestamptz, skipped bigint) RETURNS boolean' || chr(10) || 'LANGUAGE plpgsql STABLE' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.' || chr(10) || '    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;' || chr(10) || '    RETURN FOUND;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- Signals for the upgrade gate, in Unix seconds. Unlike a row, a sequence makes nobody wait. Each service reads those' || chr(10) || '-- of all services.' || chr(10) || '' || chr(10) || '-- When a process of 0.5 last said that it runs. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_5;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_5 TO PUBLIC;' || chr(10) || '' || chr(10) || '-- The mark of the process that has last looked for a second one. The upgrade gate does not read it.' || chr(10) || 'CREATE SEQUENCE process_mark;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE process_mark TO PUBLIC;' || chr(10) || '' || chr(10) || '-- When a process of 0.4 last used the outbox. It polls every second, and PgBouncer passes on its name meanwhile.' || chr(10) || 'CREATE SEQUENCE outbox_used_0_4;' || chr(10) || 'GRANT SELECT ON SEQUENCE outbox_used_0_4 TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_process_0_4() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.outbox_used_0_4'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification) 0[.]4[.]'')' || chr(10) || 'EXECUTE FUNCTION note_process_0_4();' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO notification.formats VALUES (6, '-- The refusals between two accepted emails. Both tables are new. Until the commit, the reference to the deliveries' || chr(10) || '-- makes writes to them wait.' || chr(10) || 'CREATE TABLE streaks (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- True or null, so only one streak is open.' || chr(10) || '    is_open boolean UNIQUE,' || chr(10) || '    first_domain bytea,' || chr(10) || '    is_general boolean NOT NULL,' || chr(10) || '    trial_at timestamptz NOT NULL,' || chr(10) || '    ended_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE streak_emails (' || chr(10) || '    delivery_id uuid NOT NULL PRIMARY KEY REFERENCES deliveries (id) ON DELETE CASCADE,' || chr(10) || '    streak_id uuid NOT NULL REFERENCES streaks (id) ON DELETE CASCADE,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX streak_emails_due ON streak_emails (streak_id, due_at);' || chr(10) || '' || chr(10) || '-- One row that tells whether a secret key is that of these data.' || chr(10) || 'CREATE TABLE key_fingerprint (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea,' || chr(10) || '    sealed_sample bytea' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- When a process of 0.6 last said that it runs, in Unix seconds. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_6;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_6 TO PUBLIC;' || chr(10) || '', '0.6.0+00d4fbc', 5);
INSERT INTO notification.full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);
INSERT INTO notification.key_fingerprint VALUES (0, '\x72817060185b1c0679cb85b4fe4d2cd085e9c461308833f1556aabee7e7b7ed4', NULL);
INSERT INTO notification.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One mail to one recipient for one event.' || chr(10) || 'CREATE TABLE deliveries (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    recipient text NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- What it is about: one of them.' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    user_id uuid,' || chr(10) || '    template text NOT NULL,' || chr(10) || '    locale text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    reason varchar(32) NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    claim_id uuid,' || chr(10) || '    claim_expires_at timestamptz,' || chr(10) || '    message_id text NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    event_at timestamptz NOT NULL,' || chr(10) || '    cause_key text NOT NULL,' || chr(10) || '    cause_payload bytea NOT NULL,' || chr(10) || '    delays integer NOT NULL,' || chr(10) || '    losses integer NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    overdue_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);' || chr(10) || '-- One page of an organisation, of an invitation, and of those in a state or to an address anywhere.' || chr(10) || 'CREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);' || chr(10) || 'CREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);' || chr(10) || 'CREATE INDEX deliveries_state_id ON deliveries (state, id);' || chr(10) || 'CREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);' || chr(10) || 'CREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN (''queued'', ''sending'');' || chr(10) || '' || chr(10) || 'CREATE TABLE delivery_attempts (' || chr(10) || '    delivery_id uuid NOT NULL,' || chr(10) || '    number integer NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    begun_at timestamptz NOT NULL,' || chr(10) || '    ended_at timestamptz,' || chr(10) || '    outcome varchar(16),' || chr(10) || '    reason varchar(32) NOT NULL,' || chr(10) || '    reply_code integer NOT NULL,' || chr(10) || '    enhanced_status varchar(16) NOT NULL,' || chr(10) || '    words text NOT NULL,' || chr(10) || '    PRIMARY KEY (delivery_id, number)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Addresses that nothing is mailed to.' || chr(10) || 'CREATE TABLE suppressions (' || chr(10) || '    email text NOT NULL PRIMARY KEY,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    reason varchar(16) NOT NULL,' || chr(10) || '    note text NOT NULL,' || chr(10) || '    delivery_id uuid,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- One page, in the order of their making.' || chr(10) || 'CREATE UNIQUE INDEX suppressions_id ON suppressions (id);' || chr(10) || '' || chr(10) || 'CREATE TABLE template_versions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    template varchar(64) NOT NULL,' || chr(10) || '    language varchar(35) NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    is_current boolean NOT NULL,' || chr(10) || '    created_by uuid NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The versions of an override; of two that save at once one comes second. It also finds what applies to' || chr(10) || '-- a mail: at most as many rows as are kept for each of the few places.' || chr(10) || 'CREATE UNIQUE INDEX template_versions_place_version' || chr(10) || '    ON template_versions (organisation_id, template, application_id, language, version);' || chr(10) || '' || chr(10) || '-- Whom an organisation''s mails come from.' || chr(10) || 'CREATE TABLE senders (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    reply_to text NOT NULL,' || chr(10) || '    from_address text NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    updated_by uuid NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Messages that consumers gave up.' || chr(10) || 'CREATE TABLE dead_letters (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    event_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    reason varchar(16) NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    subject uuid,' || chr(10) || '    time timestamptz,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- A message is given up by a queue once, however often the broker tells so.' || chr(10) || 'CREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);' || chr(10) || '-- A page of those in a state.' || chr(10) || 'CREATE INDEX dead_letters_state_id ON dead_letters (state, id);' || chr(10) || '');
INSERT INTO notification.restores VALUES ('01a2f652-e9d5-7488-8786-70aabba6cbd8', '2027-01-08 17:22:38.677182+00', NULL);
INSERT INTO notification.senders VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', 'ABC', '', '', 1, '01a0f356-f101-75db-b95d-818d69e92cbf', '2027-01-08 17:22:45.626178+00');
INSERT INTO notification.suppression_keys VALUES ('7a17a0d8-0a94-23bb-1187-1fec680f2c42', '\x917b93301e7c499a71badf13d8499a7f36fdd1d5d774415b221dbe79885673d5', '2026-09-30 17:22:36.565787+00');
INSERT INTO notification.suppressions VALUES ('ivan@example.com', '01a2f653-050a-7084-b282-2718e8911143', 'manual', '', NULL, '2027-01-08 17:22:45.642039+00', NULL);
INSERT INTO notification.template_versions VALUES ('01a2f653-04d3-72ef-9991-e0e3de97c1ed', '01a2f652-ec20-760e-b48f-518fdb8c311a', '00000000-0000-0000-0000-000000000000', 'invitation-new-user', 'en', 1, 'Subject: Welcome to {{ organisation_name }}' || chr(10) || '' || chr(10) || '[Your first day]({{ link }})' || chr(10) || '', false, true, '01a0f356-f101-75db-b95d-818d69e92cbf', '2027-01-08 17:22:45.587306+00');
SELECT pg_catalog.setval('notification.heartbeat_0_5', 1, false);
SELECT pg_catalog.setval('notification.heartbeat_0_6', 1799428967, true);
SELECT pg_catalog.setval('notification.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('notification.outbox_position_seq', 45, true);
SELECT pg_catalog.setval('notification.outbox_used_0_4', 1, false);
SELECT pg_catalog.setval('notification.process_mark', 1, false);
ALTER TABLE ONLY notification.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY notification.dead_letters
    ADD CONSTRAINT dead_letters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.deliveries
    ADD CONSTRAINT deliveries_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.delivery_attempts
    ADD CONSTRAINT delivery_attempts_pkey PRIMARY KEY (delivery_id, number);
ALTER TABLE ONLY notification.event_cursors
    ADD CONSTRAINT event_cursors_pkey PRIMARY KEY (source);
ALTER TABLE ONLY notification.event_log_bounds
    ADD CONSTRAINT event_log_bounds_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.event_log
    ADD CONSTRAINT event_log_number_key UNIQUE (number);
ALTER TABLE ONLY notification.event_log
    ADD CONSTRAINT event_log_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.formats
    ADD CONSTRAINT formats_pkey PRIMARY KEY (format);
ALTER TABLE ONLY notification.full_sync
    ADD CONSTRAINT full_sync_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY notification.key_fingerprint
    ADD CONSTRAINT key_fingerprint_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.known_broker
    ADD CONSTRAINT known_broker_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.missed_events
    ADD CONSTRAINT missed_events_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY notification.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY notification.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.senders
    ADD CONSTRAINT senders_pkey PRIMARY KEY (organisation_id);
ALTER TABLE ONLY notification.sent_events
    ADD CONSTRAINT sent_events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.streak_emails
    ADD CONSTRAINT streak_emails_pkey PRIMARY KEY (delivery_id);
ALTER TABLE ONLY notification.streaks
    ADD CONSTRAINT streaks_is_open_key UNIQUE (is_open);
ALTER TABLE ONLY notification.streaks
    ADD CONSTRAINT streaks_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.suppression_keys
    ADD CONSTRAINT suppression_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notification.suppressions
    ADD CONSTRAINT suppressions_pkey PRIMARY KEY (email);
ALTER TABLE ONLY notification.template_versions
    ADD CONSTRAINT template_versions_pkey PRIMARY KEY (id);
CREATE INDEX attempts_updated_at ON notification.attempts USING btree (updated_at);
CREATE UNIQUE INDEX dead_letters_event_id_queue ON notification.dead_letters USING btree (event_id, queue);
CREATE INDEX dead_letters_state_id ON notification.dead_letters USING btree (state, id);
CREATE UNIQUE INDEX deliveries_event_id_recipient ON notification.deliveries USING btree (event_id, recipient);
CREATE INDEX deliveries_invitation_id_id ON notification.deliveries USING btree (invitation_id, id);
CREATE INDEX deliveries_invitee_id ON notification.deliveries USING btree (invitee_id) WHERE (invitee_id IS NOT NULL);
CREATE INDEX deliveries_organisation_id_id ON notification.deliveries USING btree (organisation_id, id);
CREATE INDEX deliveries_overdue_at ON notification.deliveries USING btree (overdue_at) WHERE ((state)::text = ANY ((ARRAY['queued'::character varying, 'sending'::character varying])::text[]));
CREATE INDEX deliveries_recipient_id ON notification.deliveries USING btree (recipient, id);
CREATE INDEX deliveries_state_id ON notification.deliveries USING btree (state, id);
CREATE INDEX deliveries_user_id ON notification.deliveries USING btree (user_id) WHERE (user_id IS NOT NULL);
CREATE INDEX event_log_unnumbered ON notification.event_log USING btree (id) WHERE (number IS NULL);
CREATE INDEX inbox_handled_at ON notification.inbox USING btree (handled_at);
CREATE INDEX missed_events_due ON notification.missed_events USING btree (consumer, is_urgent DESC, available_at);
CREATE INDEX missed_events_oldest ON notification.missed_events USING btree (consumer, created_at);
CREATE INDEX outbox_ahead ON notification.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON notification.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON notification.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX requests_created_at ON notification.requests USING btree (created_at);
CREATE INDEX sent_events_overdue ON notification.sent_events USING btree (queue, overdue_at);
CREATE INDEX streak_emails_due ON notification.streak_emails USING btree (streak_id, due_at);
CREATE UNIQUE INDEX suppressions_id ON notification.suppressions USING btree (id);
CREATE INDEX template_versions_application ON notification.template_versions USING btree (application_id, organisation_id);
CREATE UNIQUE INDEX template_versions_place_version ON notification.template_versions USING btree (organisation_id, template, application_id, language, version);
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON notification.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION notification.note_older_process();
CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON notification.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification) 0[.]4[.]'::text)) EXECUTE FUNCTION notification.note_process_0_4();
ALTER TABLE ONLY notification.streak_emails
    ADD CONSTRAINT streak_emails_delivery_id_fkey FOREIGN KEY (delivery_id) REFERENCES notification.deliveries(id) ON DELETE CASCADE;
ALTER TABLE ONLY notification.streak_emails
    ADD CONSTRAINT streak_emails_streak_id_fkey FOREIGN KEY (streak_id) REFERENCES notification.streaks(id) ON DELETE CASCADE;
