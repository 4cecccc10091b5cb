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
CREATE TABLE notification.inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamp with time zone NOT NULL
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
INSERT INTO notification.dead_letters VALUES ('01a2db8b-8842-7498-b116-5dfba9b4ff13', '01a2db8b-8814-74b7-8793-718558e8f66d', 'organisation.callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.invitation.callback.v1', 'usher/organisation', '01a2db8b-87a7-7222-bf9b-94e081e20799', '2027-01-03 12:34:44.372828+00', '\x0a2430316132646238622d383761372d373232322d626639622d393465303831653230373939122430316132646238622d376666332d373036392d613130652d3935373935663432623464651a077265766f6b6564', '00-7e89855275e7ac7083de1bebcc4e26d8-6de891aedc071fd3-01', 1, 'waiting', NULL, '2027-01-03 12:34:44.418026+00', '2027-01-03 12:34:44.418026+00');
INSERT INTO notification.dead_letters VALUES ('01a2db8b-9c4d-7248-9278-2df1439babbc', '01a2db8b-9c26-7424-a611-fee7136f29f4', 'organisation.access-callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.application.callback.v1', 'usher/organisation', '01a2db8b-9325-7665-b3db-649bec3773af', '2027-01-03 12:34:49.51114+00', '\x0a2430316132646238622d393332352d373636352d623364622d363439626563333737336166122434396230323463652d666662372d346539622d616466372d306538346330636436386130', '00-477202d3891cf7f8a8d35fc846509109-c31d6a429c7562a8-01', 1, 'waiting', NULL, '2027-01-03 12:34:49.549417+00', '2027-01-03 12:34:49.549417+00');
INSERT INTO notification.deliveries VALUES ('01a0d88f-7bce-73eb-8b47-161252f4bf4e', '01a0d88f-7ba5-7035-90c5-9d64f12601af', 'vera@example.com', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7ba5-7035-90c5-9d6370b930b4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a0d88f-7bce-73eb-8b47-161375d25824', NULL, '<01a0d88f-7bce-73eb-8b47-161252f4bf4e.fSbuLEn010hJcdZ1gxlq0att9Vo6_4BVnXB9VCR7MF0@localhost.localdomain>', 1, 1, '2026-09-25 12:34:37.09612+00', 'organisation.invitation.created.v1', '\x0a2430316130643838662d376261352d373033352d393063352d396436333730623933306234122430316130643838662d376236352d373639632d623464642d6361633066343737623135661801222430316130643838662d376236352d373639632d623464642d636163306634373762313566', 0, 0, 2, NULL, '2026-09-25 12:34:37.134211+00', '2026-09-25 12:34:37.161452+00', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1');
INSERT INTO notification.deliveries VALUES ('01a2748c-43d2-764c-a47b-341732090d30', '01a2748c-43b0-708c-a023-40dce343b92c', 'vera@example.com', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a2748c-43b0-708c-a023-40db835e176a', NULL, NULL, 'invitation-existing-user', 'en', 'sent', '', 1, '', '01a2748c-43d2-764c-a47b-34185f73a8e0', NULL, '<01a2748c-43d2-764c-a47b-341732090d30.srZ4tgZZlHOBARecJuEhqMNK4lLy-WmkmzA-n8HF2No@localhost.localdomain>', 1, 1, '2026-12-14 12:34:39.158507+00', 'organisation.invitation.created.v1', '\x0a2430316132373438632d343362302d373038632d613032332d343064623833356531373661122430316130643838662d376236352d373639632d623464642d6361633066343737623135661801222430316130643838662d376236352d373639632d623464642d636163306634373762313566', 0, 0, 2, NULL, '2026-12-14 12:34:39.186491+00', '2026-12-14 12:34:39.206594+00', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1');
INSERT INTO notification.deliveries VALUES ('01a2d665-1d27-7367-bc82-25632b01fd3b', '01a2d665-1cf1-713a-9214-9fcdbe6571ab', 'wim@example.com', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a2d665-1cf1-713a-9214-9fccb9ad8872', NULL, NULL, 'invitation-new-user', 'en', 'suppressed', 'restore_held', 1, 'transient error (451): later', NULL, NULL, '<01a2d665-1d27-7367-bc82-25632b01fd3b._KKgwIuNemctEKu1XvdiVXRTsiruCRHKNA0W5qM2P3k@localhost.localdomain>', 1, 1, '2027-01-02 12:34:40.500179+00', 'organisation.invitation.created.v1', '\x0a2430316132643636352d316366312d373133612d393231342d396663636239616438383732122430316130643838662d376236352d373639632d623464642d6361633066343737623135661801222430316130643838662d376236352d373639632d623464642d636163306634373762313566', 1, 0, 3, NULL, '2027-01-02 12:34:40.551165+00', '2027-01-03 12:34:40.913288+00', '2c87d253-8518-48c9-b01f-0c1c554f552b');
INSERT INTO notification.deliveries VALUES ('01a2db8b-7fe5-7147-94ed-ea71fe2879c4', '01a2db8b-7a8a-75ad-a4d4-6ce2f7158fcb', 'wim@example.com', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a2d665-1cf1-713a-9214-9fccb9ad8872', NULL, NULL, 'invitation-reminder', 'en', 'suppressed', 'restore_held', 0, '', NULL, NULL, '<01a2db8b-7fe5-7147-94ed-ea71fe2879c4.YOU3sUMmUD0Sgnx8OU-NRkbaMypKIYj85qS_r2HtkIg@localhost.localdomain>', 1, 1, '2027-01-03 12:34:42.22035+00', 'organisation.invitation.reminded.v1', '\x0a2430316132643636352d316366312d373133612d393231342d396663636239616438383732122430316130643838662d376236352d373639632d623464642d6361633066343737623135661801222430316130643838662d376236352d373639632d623464642d636163306634373762313566', 0, 0, 1, NULL, '2027-01-03 12:34:42.273783+00', '2027-01-03 12:34:42.273783+00', '2c87d253-8518-48c9-b01f-0c1c554f552b');
INSERT INTO notification.deliveries VALUES ('01a2db8b-8061-7212-925b-a2804021a783', '01a2db8b-8041-7545-8971-b59af696b738', 'dean@example.com', '01a2db8b-7f95-7363-83b9-ab60806c1832', '01a2db8b-8041-7545-8971-b599fadc72e3', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-8061-7212-925b-a2813f415853', NULL, '<01a2db8b-8061-7212-925b-a2804021a783.VnUjRYKw5KUrMh-TXjIyriBz3bKTUQem72-ooX5UAKQ@localhost.localdomain>', 1, 1, '2027-01-03 12:34:42.371849+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d383034312d373534352d383937312d623539396661646337326533122430316132646238622d376639352d373336332d383362392d6162363038303663313833321801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:42.401685+00', '2027-01-03 12:34:42.422637+00', '544ce449-dcf6-4655-9742-b67ec830b652');
INSERT INTO notification.deliveries VALUES ('01a2db8b-8230-72bf-94e6-c99c457042ce', '01a2db8b-820e-7434-848a-79fb71655932', 'ada@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-820e-7434-848a-79facfee95b9', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-8230-72bf-94e6-c99df80cb00a', NULL, '<01a2db8b-8230-72bf-94e6-c99c457042ce.LbrCUC3KZUppGVLEP8Rh3jTqJKyMZumJbP9TLlXMDus@localhost.localdomain>', 1, 1, '2027-01-03 12:34:42.834251+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d383230652d373433342d383438612d373966616366656539356239122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:42.864192+00', '2027-01-03 12:34:42.886725+00', '098e1c8a-f4b3-4731-8411-ca57c8b5f609');
INSERT INTO notification.deliveries VALUES ('01a2db8b-83f1-76f2-ace1-e91761115204', '01a2db8b-83c1-7004-a7cb-417bb45c5b0a', 'dean@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-83a8-7782-91b5-88cb5947d045', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', '01a2db8b-83f1-76f2-ace1-e918042bfdd1', NULL, '<01a2db8b-83f1-76f2-ace1-e91761115204.X33kjE23XgY-WCBNWPgda0u1x3WkA-NsHS7Jzbu4EFM@localhost.localdomain>', 1, 0, '2027-01-03 12:34:43.265697+00', 'organisation.access_request.mail.v1', '\x0a2430316132646238622d383361382d373738322d393162352d383863623539343764303435122430316132646238622d376666332d373036392d613130652d3935373935663432623464651a2435343463653434392d646366362d343635352d393734322d62363765633833306236353220022a2430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:43.3136+00', '2027-01-03 12:34:43.341389+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-8432-7335-969e-83f9639f77a5', '01a2db8b-83c0-77b0-91ac-1f0a0e025edb', 'ada@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-83a8-7782-91b5-88cb5947d045', NULL, 'access-request-received', 'en', 'sent', '', 1, '', '01a2db8b-8432-7335-969e-83fa0da9dc72', NULL, '<01a2db8b-8432-7335-969e-83f9639f77a5.bb1cxoCRqAQIonTzQ3z_MQk_KjQnJHfksQejipJ5iYE@localhost.localdomain>', 1, 0, '2027-01-03 12:34:43.264349+00', 'organisation.access_request.mail.v1', '\x0a2430316132646238622d383361382d373738322d393162352d383863623539343764303435122430316132646238622d376666332d373036392d613130652d3935373935663432623464651a2430393865316338612d663462332d343733312d383431312d63613537633862356636303920012a2430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:43.378415+00', '2027-01-03 12:34:43.42962+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-84f5-7688-9274-84098be6e9e5', '01a2db8b-84e0-76ee-b5d8-c789abb093ae', 'ada@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 'new-device', 'en', 'sent', '', 1, '', '01a2db8b-84f5-7688-9274-840a961dfc21', NULL, '<01a2db8b-84f5-7688-9274-84098be6e9e5.HLV_NWvLIzZD2mTdkhKTlTJamWtclI5RNLFNV_A-III@localhost.localdomain>', 1, 0, '2027-01-03 12:34:43.552306+00', 'identity.account.mail.v1', '\x0803122430316132646238622d383464652d373336392d393530652d313566623437376131306233', 0, 0, 2, NULL, '2027-01-03 12:34:43.573364+00', '2027-01-03 12:34:43.60012+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-87d5-7304-bd4a-7c77ef9e54c5', '01a2db8b-87a7-7222-bf9b-94e14a1f517a', 'heidi@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-87a7-7222-bf9b-94e081e20799', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-87d5-7304-bd4a-7c7861a3c16a', NULL, '<01a2db8b-87d5-7304-bd4a-7c77ef9e54c5.oI3Ee5RSFrb3UUkyTT5C8FI_MN_0zuBmUR5r49ZMpvI@localhost.localdomain>', 1, 1, '2027-01-03 12:34:44.266279+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d383761372d373232322d626639622d393465303831653230373939122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:44.309476+00', '2027-01-03 12:34:44.329929+00', '70b550c3-8f04-47b0-ba13-8f3378c026a0');
INSERT INTO notification.deliveries VALUES ('01a2db8b-899b-72e8-9749-29d1033f362e', '01a2db8b-896d-7454-9b4a-454e9c68c290', 'judy@example.com', '01a2db8b-891e-725f-8a63-8dba1b932885', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-899b-72e8-9749-29d2253ca843', NULL, '<01a2db8b-899b-72e8-9749-29d1033f362e.-zixtwhiAtIr4rHt7CuPluGGYVU7ay5IG0n3xbMfOdY@localhost.localdomain>', 1, 1, '2027-01-03 12:34:44.723552+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d383936642d373435342d396234612d343534643764346434356134122430316132646238622d383931652d373235662d386136332d3864626131623933323838351801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:44.763181+00', '2027-01-03 12:34:44.789284+00', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1');
INSERT INTO notification.deliveries VALUES ('01a2db8b-8c03-766f-a6b3-46fce6a8c2e1', '01a2db8b-8bdd-761b-a7be-0c475300d8f4', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'sign-in-code', 'en', 'sent', '', 1, '', '01a2db8b-8c03-766f-a6b3-46fdededaaef', NULL, '<01a2db8b-8c03-766f-a6b3-46fce6a8c2e1.Vdew1YluLE1zOkrPzGQ35xCuGqgroh_El6nr2Xsl93o@localhost.localdomain>', 1, 0, '2027-01-03 12:34:45.341974+00', 'identity.account.mail.v1', '\x080d122430316132646238622d386264612d373339642d386337642d396239323433303861323436', 0, 0, 2, NULL, '2027-01-03 12:34:45.379617+00', '2027-01-03 12:34:45.406775+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-8ca4-72fa-ad71-249c05074a14', '01a2db8b-8c8d-7481-80e6-b99bdf91dcff', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'factors-changed', 'en', 'sent', '', 1, '', '01a2db8b-8ca4-72fa-ad71-249dedb95295', NULL, '<01a2db8b-8ca4-72fa-ad71-249c05074a14.fLSlauApSKdzNiiMepxDT-VhFo5lBi8IwygP8uOFzX4@localhost.localdomain>', 1, 0, '2027-01-03 12:34:45.517794+00', 'identity.account.mail.v1', '\x080e122430316132646238622d386338612d373432622d613266362d323965383836323930623063', 0, 0, 2, NULL, '2027-01-03 12:34:45.540597+00', '2027-01-03 12:34:45.617412+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-8d5f-7175-a5a6-29a1f24f60ed', '01a2db8b-8d48-7007-ad35-b07473d77201', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'factors-changed', 'en', 'sent', '', 1, '', '01a2db8b-8d5f-7175-a5a6-29a2c6aa44db', NULL, '<01a2db8b-8d5f-7175-a5a6-29a1f24f60ed.WGAU_vymcczeSTSGOGeMTYQYUL9R0s_CJ33ZYEQkAe0@localhost.localdomain>', 1, 0, '2027-01-03 12:34:45.70458+00', 'identity.account.mail.v1', '\x080e122430316132646238622d386434322d373764632d393864612d623234373831336633343461', 0, 0, 2, NULL, '2027-01-03 12:34:45.727562+00', '2027-01-03 12:34:45.777261+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-8e39-7238-8696-15f44e2447bf', '01a2db8b-8e21-749f-aba1-15ff14fa5f56', 'ken@staff.example', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-8e39-7238-8696-15f52a69cd50', NULL, '<01a2db8b-8e39-7238-8696-15f44e2447bf.mEp9na3gBzv5IwZXrNQYQeN5PG3druxHus6NC1ijxDc@localhost.localdomain>', 1, 1, '2027-01-03 12:34:45.923796+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d386532312d373439662d616261312d313566656139623966343465122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:45.945495+00', '2027-01-03 12:34:45.962322+00', '9668af11-eb59-4892-a40a-6a7e8b1e623a');
INSERT INTO notification.deliveries VALUES ('01a2db8b-8fad-7075-a92a-71173998ec9f', '01a2db8b-8f7c-7065-8189-afcc6c5c1f35', 'lena@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-8f7c-7065-8189-afcbb484e32c', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-8fad-7075-a92a-711850aab29c', NULL, '<01a2db8b-8fad-7075-a92a-71173998ec9f.h9fo_6tl93RMAY8CZS6Q2EpQ2iRmPjMZZr2BHvzMp_w@localhost.localdomain>', 1, 1, '2027-01-03 12:34:46.272356+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d386637632d373036352d383138392d616663626234383465333263122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:46.317312+00', '2027-01-03 12:34:46.339417+00', '541eb223-9c5e-4965-b9e6-f16afa0a16c8');
INSERT INTO notification.deliveries VALUES ('01a2db8b-8448-7001-9aa9-17f70cc861ee', '01a2db8b-83c1-7004-a7cb-417afe63eca1', 'owner@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-83a8-7782-91b5-88cb5947d045', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', '01a2db8b-844b-72d9-a32b-58284159e5cd', NULL, '<01a2db8b-8448-7001-9aa9-17f70cc861ee.SMKV6LaxvOB2jMze28VdmpYf4pWMlzo_giBWPaGIJo4@localhost.localdomain>', 1, 0, '2027-01-03 12:34:43.265612+00', 'organisation.access_request.mail.v1', '\x0a2430316132646238622d383361382d373738322d393162352d383863623539343764303435122430316132646238622d376666332d373036392d613130652d3935373935663432623464651a2430316130643838662d373831362d373732392d626238362d34613465633033373937366620022a2430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:43.40083+00', '2027-01-03 12:34:43.443414+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-a54f-73a7-8266-6040152d5e78', '01a2db8b-a51a-70ec-88c2-071163656570', 'yara@example.com', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a51a-70ec-88c2-0710af02d765', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-a54f-73a7-8266-604120145216', NULL, '<01a2db8b-a54f-73a7-8266-6040152d5e78.o0OFnpJwKcQ1jXKzihhEgxm2PFhP8nwxqYwifu7AL2w@localhost.localdomain>', 1, 1, '2027-01-03 12:34:51.807035+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d613531612d373065632d383863322d303731306166303264373635122430316132646238622d613434302d373564352d386339342d6534306261333336623234301801222430316132646238622d613434302d373564352d386339342d653430626133333662323430', 0, 0, 2, NULL, '2027-01-03 12:34:51.855346+00', '2027-01-03 12:34:51.924345+00', 'f2b2730b-5a52-4784-9d88-80cf1e857a91');
INSERT INTO notification.deliveries VALUES ('01a2db8b-a60a-7266-b5d3-8160378e0c48', '01a2db8b-a512-73a4-bf9e-a15d9de397c1', 'owner@example.com', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, NULL, '01a0d88f-7816-7729-bb86-4a4ec037976f', 'access-review-asked', 'en', 'sent', '', 1, '', '01a2db8b-a60a-7266-b5d3-8161dc20d62a', NULL, '<01a2db8b-a60a-7266-b5d3-8160378e0c48.JyKniEAxSRAOz7qR1j-4zPS5l-R8gsNm8uLW49W9YYM@localhost.localdomain>', 1, 0, '2027-01-03 12:34:51.794431+00', 'organisation.access_review.mail.v1', '\x0a2430316132646238622d613130632d373639662d393535362d613331333737353434356664122430316130643838662d373831362d373732392d626238362d3461346563303337393736661801222430316130643838662d376236352d373639632d623464642d636163306634373762313566', 0, 0, 2, NULL, '2027-01-03 12:34:52.042244+00', '2027-01-03 12:34:52.06308+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-aaf7-758a-9223-5b4a0ca52929', '01a2db8b-aae8-77ef-88c7-7e3285a1a847', 'yara@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 'new-device', 'en', 'sent', '', 1, '', '01a2db8b-aaf7-758a-9223-5b4bf4fa367c', NULL, '<01a2db8b-aaf7-758a-9223-5b4a0ca52929.U97Ohb7YLQnqW2UXy-Mr6QxWXARf-zhDr3raPl73l20@localhost.localdomain>', 1, 0, '2027-01-03 12:34:53.288559+00', 'identity.account.mail.v1', '\x0803122430316132646238622d616165372d373138352d613432372d363430316131373161613338', 0, 0, 2, NULL, '2027-01-03 12:34:53.303358+00', '2027-01-03 12:34:53.331268+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2db8b-abcb-75d8-8660-618103e25dc1', '01a2db8b-abb4-7567-8e57-4f37a4728d36', 'zoe@example.com', '01a2db8b-a490-701a-8d01-5e65fc579444', '01a2db8b-abb4-7567-8e57-4f362862e5ab', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-abcb-75d8-8660-6182bd876a04', NULL, '<01a2db8b-abcb-75d8-8660-618103e25dc1.hFTaYJ_s6eaIoJX8U2geRnCu-r3eOi2AWU74NCTFtfw@localhost.localdomain>', 1, 1, '2027-01-03 12:34:53.494894+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d616262342d373536372d386535372d346633363238363265356162122430316132646238622d613439302d373031612d386430312d3565363566633537393434341801222430316132646238622d613434302d373564352d386339342d653430626133333662323430', 0, 0, 2, NULL, '2027-01-03 12:34:53.515531+00', '2027-01-03 12:34:53.534267+00', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25');
INSERT INTO notification.deliveries VALUES ('01a2db8b-acd3-75c3-8871-ceb290d67607', '01a2db8b-acb0-75c8-ae81-0f7ec658f496', 'quinn@example.com', '01a2db8b-a490-701a-8d01-5e65fc579444', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-acd3-75c3-8871-ceb38411af9d', NULL, '<01a2db8b-acd3-75c3-8871-ceb290d67607.coOIudVMnVPEbookUVQNwHGOkcuE7sKaA5HKcy6ZVR0@localhost.localdomain>', 1, 1, '2027-01-03 12:34:53.749278+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d616362302d373563382d616538312d306637643032376236386665122430316132646238622d613439302d373031612d386430312d3565363566633537393434341801222430316132646238622d613434302d373564352d386339342d653430626133333662323430', 0, 0, 2, NULL, '2027-01-03 12:34:53.779393+00', '2027-01-03 12:34:53.806104+00', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68');
INSERT INTO notification.deliveries VALUES ('01a2db8b-ae42-7736-acbf-0bf68e39aa35', '01a2db8b-ae1f-710e-94b4-633b9c70bf1c', 'sam@example.com', '01a2db8b-add2-760e-937b-fc8efd657f6b', '01a2db8b-ae1f-710e-94b4-633affafc36c', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-ae42-7736-acbf-0bf7d7d2b1e8', NULL, '<01a2db8b-ae42-7736-acbf-0bf68e39aa35.lv40meWXd8kjOwKhc2fVRdf8G2pk-K3PlIrvjiY6h5w@localhost.localdomain>', 1, 1, '2027-01-03 12:34:54.120591+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d616531662d373130652d393462342d363333616666616663333663122430316132646238622d616464322d373630652d393337622d6663386566643635376636621801222430316132646238622d616464322d373630652d393337622d666338656664363537663662', 0, 0, 2, NULL, '2027-01-03 12:34:54.146354+00', '2027-01-03 12:34:54.168856+00', '5e8a83df-78eb-4911-a8bf-53f1f51238f6');
INSERT INTO notification.deliveries VALUES ('01a2db8b-b186-7154-be56-f5a9a84a8b8f', '01a2db8b-b166-703d-8e43-4f046e974e15', 'eve@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-b166-703d-8e43-4f03c30fffdb', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-b186-7154-be56-f5aa8662819d', NULL, '<01a2db8b-b186-7154-be56-f5a9a84a8b8f.laGrAKsmF1DJRzudWiqaha33DawErfhwHEnzbRtXUr8@localhost.localdomain>', 1, 1, '2027-01-03 12:34:54.956971+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d623136362d373033642d386534332d346630336333306666666462122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 0, 0, 2, NULL, '2027-01-03 12:34:54.982376+00', '2027-01-03 12:34:54.997928+00', '456a95b6-afbd-484b-83a6-bf2e3de3765c');
INSERT INTO notification.deliveries VALUES ('01a2db8b-b1cd-7664-9657-c2609979088e', '01a2db8b-b1b2-7475-bf1f-73026185a414', 'frank@example.com', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', NULL, NULL, 'invitation-new-user', 'en', 'queued', 'delayed', 1, 'transient error (451): later', '01a2db8b-b1cd-7664-9657-c261e7d0cf16', NULL, '<01a2db8b-b1cd-7664-9657-c2609979088e.EnWiohRXMcDPL7OSMxNb-7jM4PZM9W7kuRJjc1SmphU@localhost.localdomain>', 1, 1, '2027-01-03 12:34:55.032826+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d623162322d373437352d626631662d373330316561633439663338122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', 1, 0, 2, '2027-01-03 13:39:55.078737+00', '2027-01-03 12:34:55.053875+00', '2027-01-03 12:34:55.078737+00', 'a3fa0c1f-801a-4b83-8c9f-9720271d5139');
INSERT INTO notification.deliveries VALUES ('01a2db8b-9561-7116-bf9b-71c49936be5f', '01a2db8b-951c-73eb-a84d-da7ffc3684f5', 'rita@example.com', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-9561-7116-bf9b-71c5dc82a991', NULL, '<01a2db8b-9561-7116-bf9b-71c49936be5f.DcsUSjFdORZKlJWMoa1bxpJH6z_FI-yEqR8_9lON0g0@localhost.localdomain>', 1, 1, '2027-01-03 12:34:47.712544+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d393531632d373365622d613834642d646137653966323537306364122430316132646238622d393239322d373639302d616436632d6163613835643836393333651801222430316132646238622d393239322d373639302d616436632d616361383564383639333365', 0, 0, 2, NULL, '2027-01-03 12:34:47.77784+00', '2027-01-03 12:34:47.850095+00', 'b921671d-ed30-4c34-a9af-1e5c7bfe2648');
INSERT INTO notification.deliveries VALUES ('01a2db8b-9ca1-716a-a4bf-bb7b79bf2674', '01a2db8b-9c80-7393-8725-027da046a929', 'uma@example.com', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a2db8b-9c80-7393-8725-027c6c5f753e', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2db8b-9ca1-716a-a4bf-bb7c432da365', NULL, '<01a2db8b-9ca1-716a-a4bf-bb7b79bf2674.L1hxDpGSqLa9lXRTCz3xZGlYxDzV7UB5CkKXffAgxY8@localhost.localdomain>', 1, 1, '2027-01-03 12:34:49.603303+00', 'organisation.invitation.created.v1', '\x0a2430316132646238622d396338302d373339332d383732352d303237633663356637353365122430316130643838662d376236352d373639632d623464642d6361633066343737623135661801222430316130643838662d376236352d373639632d623464642d636163306634373762313566', 0, 0, 2, NULL, '2027-01-03 12:34:49.633711+00', '2027-01-03 12:34:49.657264+00', '1e948d8c-eae9-4067-a495-71266a35764d');
INSERT INTO notification.delivery_attempts VALUES ('01a0d88f-7bce-73eb-8b47-161252f4bf4e', 1, 1, '2026-09-25 12:34:37.134211+00', '2026-09-25 12:34:37.161452+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2748c-43d2-764c-a47b-341732090d30', 1, 1, '2026-12-14 12:34:39.186491+00', '2026-12-14 12:34:39.206594+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d665-1d27-7367-bc82-25632b01fd3b', 1, 1, '2027-01-02 12:34:40.551165+00', '2027-01-02 12:34:40.608327+00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8061-7212-925b-a2804021a783', 1, 1, '2027-01-03 12:34:42.401685+00', '2027-01-03 12:34:42.422637+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8230-72bf-94e6-c99c457042ce', 1, 1, '2027-01-03 12:34:42.864192+00', '2027-01-03 12:34:42.886725+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-83f1-76f2-ace1-e91761115204', 1, 1, '2027-01-03 12:34:43.3136+00', '2027-01-03 12:34:43.341389+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8432-7335-969e-83f9639f77a5', 1, 1, '2027-01-03 12:34:43.378415+00', '2027-01-03 12:34:43.42962+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8448-7001-9aa9-17f70cc861ee', 1, 1, '2027-01-03 12:34:43.40083+00', '2027-01-03 12:34:43.443414+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-84f5-7688-9274-84098be6e9e5', 1, 1, '2027-01-03 12:34:43.573364+00', '2027-01-03 12:34:43.60012+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-87d5-7304-bd4a-7c77ef9e54c5', 1, 1, '2027-01-03 12:34:44.309476+00', '2027-01-03 12:34:44.329929+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-899b-72e8-9749-29d1033f362e', 1, 1, '2027-01-03 12:34:44.763181+00', '2027-01-03 12:34:44.789284+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8c03-766f-a6b3-46fce6a8c2e1', 1, 1, '2027-01-03 12:34:45.379617+00', '2027-01-03 12:34:45.406775+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8ca4-72fa-ad71-249c05074a14', 1, 1, '2027-01-03 12:34:45.540597+00', '2027-01-03 12:34:45.617412+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8d5f-7175-a5a6-29a1f24f60ed', 1, 1, '2027-01-03 12:34:45.727562+00', '2027-01-03 12:34:45.777261+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8e39-7238-8696-15f44e2447bf', 1, 1, '2027-01-03 12:34:45.945495+00', '2027-01-03 12:34:45.962322+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-8fad-7075-a92a-71173998ec9f', 1, 1, '2027-01-03 12:34:46.317312+00', '2027-01-03 12:34:46.339417+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-9561-7116-bf9b-71c49936be5f', 1, 1, '2027-01-03 12:34:47.77784+00', '2027-01-03 12:34:47.850095+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-9ca1-716a-a4bf-bb7b79bf2674', 1, 1, '2027-01-03 12:34:49.633711+00', '2027-01-03 12:34:49.657264+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-a54f-73a7-8266-6040152d5e78', 1, 1, '2027-01-03 12:34:51.855346+00', '2027-01-03 12:34:51.924345+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-a60a-7266-b5d3-8160378e0c48', 1, 1, '2027-01-03 12:34:52.042244+00', '2027-01-03 12:34:52.06308+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-aaf7-758a-9223-5b4a0ca52929', 1, 1, '2027-01-03 12:34:53.303358+00', '2027-01-03 12:34:53.331268+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-abcb-75d8-8660-618103e25dc1', 1, 1, '2027-01-03 12:34:53.515531+00', '2027-01-03 12:34:53.534267+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-acd3-75c3-8871-ceb290d67607', 1, 1, '2027-01-03 12:34:53.779393+00', '2027-01-03 12:34:53.806104+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-ae42-7736-acbf-0bf68e39aa35', 1, 1, '2027-01-03 12:34:54.146354+00', '2027-01-03 12:34:54.168856+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-b186-7154-be56-f5a9a84a8b8f', 1, 1, '2027-01-03 12:34:54.982376+00', '2027-01-03 12:34:54.997928+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2db8b-b1cd-7664-9657-c2609979088e', 1, 1, '2027-01-03 12:34:55.053875+00', '2027-01-03 12:34:55.078737+00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO notification.event_log VALUES ('01a2db8b-b0c4-7475-8a53-c797e69579a8', 1, 217672192842466752, 'notification.template.updated.v1', '01a2db8b-7f95-7363-83b9-ab60806c1832', '\x0a2430316132646238622d376639352d373336332d383362392d6162363038303663313833321a13696e7669746174696f6e2d6e65772d757365722202656e2801322430316130643838662d373831362d373732392d626238362d346134656330333739373666', '00-b85a28cddc80c7b2b0b1dd176f90b28e-aa5c0ff1ef029af7-01', '2027-01-03 12:34:54.788444+00');
INSERT INTO notification.event_log VALUES ('01a2db8b-b119-7704-9e4e-1db78f13a9c0', 2, 8968415343202067456, 'notification.sender.updated.v1', '01a2db8b-7f95-7363-83b9-ab60806c1832', '\x0a2430316132646238622d376639352d373336332d383362392d61623630383036633138333210011a2430316130643838662d373831362d373732392d626238362d346134656330333739373666', '00-24e03f0a0cd09be7089c2305db11afea-3dcda1c0ad942eaa-01', '2027-01-03 12:34:54.873733+00');
INSERT INTO notification.event_log VALUES ('01a2db8b-b146-766e-835d-35574bc855ed', 3, 5427063686759773184, 'notification.mail_action.taken.v1', '01a2db8b-b141-74c5-bcb1-81a784aa7e79', '\x0a137375707072657373696f6e732e637265617465122430303030303030302d303030302d303030302d303030302d3030303030303030303030301a2430316130643838662d373831362d373732392d626238362d34613465633033373937366628013a2430316132646238622d623134312d373463352d626362312d38316137383461613765373942066d616e75616c', '00-f62445f9bc8c85e8bcc42f3e8c41ee8b-f7d762c9432564aa-01', '2027-01-03 12:34:54.918995+00');
INSERT INTO notification.event_log_bounds VALUES (1, 3, 0, 0);
INSERT INTO notification.formats VALUES (2, '-- The column has no default, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.' || chr(10) || 'ALTER TABLE suppressions ADD COLUMN further_reason varchar(16);' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO notification.formats VALUES (3, '', '0.5.0+cb3d498', 1);
INSERT INTO notification.formats VALUES (4, '-- The restores from a backup. Only the newest counts.' || chr(10) || 'CREATE TABLE restores (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    decision varchar(16)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- For the deletion of a root. Changes of templates wait while the table is read once.' || chr(10) || 'CREATE INDEX template_versions_application ON template_versions (application_id, organisation_id);' || chr(10) || '' || chr(10) || '-- For erasures. Deliveries wait while the table is read once: about a second for a million rows.' || chr(10) || 'CREATE INDEX deliveries_user_id ON deliveries (user_id) WHERE user_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The key that hashes erased addresses in `suppressions`, masked with each secret key that the service has had.' || chr(10) || 'CREATE TABLE suppression_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    masked_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- For erasures, and the download of personal data. Deliveries wait while the table is read once more.' || chr(10) || 'ALTER TABLE deliveries ADD COLUMN invitee_id uuid;' || chr(10) || 'CREATE INDEX deliveries_invitee_id ON deliveries (invitee_id) WHERE invitee_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO notification.formats VALUES (5, '-- The error with which a missed event last failed. No table is rewritten.' || chr(10) || 'ALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked' || chr(10) || '-- until the commit.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN planned_at timestamptz;' || chr(10) || '' || chr(10) || '-- Tells whether more than `skipped` events are unclaimed. As a stable function, it sees the table as it was before the' || chr(10) || '-- calling statement. Without the settings of claim_events, each call would read the pages that a backlog has emptied.' || chr(10) || 'CREATE FUNCTION has_unclaimed_events(due_at timestamptz, skipped bigint) RETURNS boolean' || chr(10) || 'LANGUAGE plpgsql STABLE' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.' || chr(10) || '    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;' || chr(10) || '    RETURN FOUND;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- Signals for the upgrade gate, in Unix seconds. Unlike a row, a sequence makes nobody wait. Each service reads those' || chr(10) || '-- of all services.' || chr(10) || '' || chr(10) || '-- When a process of 0.5 last said that it runs. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_5;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_5 TO PUBLIC;' || chr(10) || '' || chr(10) || '-- The mark of the process that has last looked for a second one. The upgrade gate does not read it.' || chr(10) || 'CREATE SEQUENCE process_mark;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE process_mark TO PUBLIC;' || chr(10) || '' || chr(10) || '-- When a process of 0.4 last used the outbox. It polls every second, and PgBouncer passes on its name meanwhile.' || chr(10) || 'CREATE SEQUENCE outbox_used_0_4;' || chr(10) || 'GRANT SELECT ON SEQUENCE outbox_used_0_4 TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_process_0_4() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.outbox_used_0_4'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification) 0[.]4[.]'')' || chr(10) || 'EXECUTE FUNCTION note_process_0_4();' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO notification.full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);
INSERT INTO notification.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One mail to one recipient for one event.' || chr(10) || 'CREATE TABLE deliveries (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    recipient text NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- What it is about: one of them.' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    user_id uuid,' || chr(10) || '    template text NOT NULL,' || chr(10) || '    locale text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    reason varchar(32) NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    claim_id uuid,' || chr(10) || '    claim_expires_at timestamptz,' || chr(10) || '    message_id text NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    event_at timestamptz NOT NULL,' || chr(10) || '    cause_key text NOT NULL,' || chr(10) || '    cause_payload bytea NOT NULL,' || chr(10) || '    delays integer NOT NULL,' || chr(10) || '    losses integer NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    overdue_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);' || chr(10) || '-- One page of an organisation, of an invitation, and of those in a state or to an address anywhere.' || chr(10) || 'CREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);' || chr(10) || 'CREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);' || chr(10) || 'CREATE INDEX deliveries_state_id ON deliveries (state, id);' || chr(10) || 'CREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);' || chr(10) || 'CREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN (''queued'', ''sending'');' || chr(10) || '' || chr(10) || 'CREATE TABLE delivery_attempts (' || chr(10) || '    delivery_id uuid NOT NULL,' || chr(10) || '    number integer NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    begun_at timestamptz NOT NULL,' || chr(10) || '    ended_at timestamptz,' || chr(10) || '    outcome varchar(16),' || chr(10) || '    reason varchar(32) NOT NULL,' || chr(10) || '    reply_code integer NOT NULL,' || chr(10) || '    enhanced_status varchar(16) NOT NULL,' || chr(10) || '    words text NOT NULL,' || chr(10) || '    PRIMARY KEY (delivery_id, number)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Addresses that nothing is mailed to.' || chr(10) || 'CREATE TABLE suppressions (' || chr(10) || '    email text NOT NULL PRIMARY KEY,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    reason varchar(16) NOT NULL,' || chr(10) || '    note text NOT NULL,' || chr(10) || '    delivery_id uuid,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- One page, in the order of their making.' || chr(10) || 'CREATE UNIQUE INDEX suppressions_id ON suppressions (id);' || chr(10) || '' || chr(10) || 'CREATE TABLE template_versions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    template varchar(64) NOT NULL,' || chr(10) || '    language varchar(35) NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    is_current boolean NOT NULL,' || chr(10) || '    created_by uuid NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The versions of an override; of two that save at once one comes second. It also finds what applies to' || chr(10) || '-- a mail: at most as many rows as are kept for each of the few places.' || chr(10) || 'CREATE UNIQUE INDEX template_versions_place_version' || chr(10) || '    ON template_versions (organisation_id, template, application_id, language, version);' || chr(10) || '' || chr(10) || '-- Whom an organisation''s mails come from.' || chr(10) || 'CREATE TABLE senders (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    reply_to text NOT NULL,' || chr(10) || '    from_address text NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    updated_by uuid NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Messages that consumers gave up.' || chr(10) || 'CREATE TABLE dead_letters (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    event_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    reason varchar(16) NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    subject uuid,' || chr(10) || '    time timestamptz,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- A message is given up by a queue once, however often the broker tells so.' || chr(10) || 'CREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);' || chr(10) || '-- A page of those in a state.' || chr(10) || 'CREATE INDEX dead_letters_state_id ON dead_letters (state, id);' || chr(10) || '');
INSERT INTO notification.restores VALUES ('01a2db8b-7aae-73ec-86ea-e22f0968fd24', '2027-01-03 12:34:40.942327+00', NULL);
INSERT INTO notification.senders VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', 'ABC', '', '', 1, '01a0d88f-7816-7729-bb86-4a4ec037976f', '2027-01-03 12:34:54.866553+00');
INSERT INTO notification.suppression_keys VALUES ('e3c8dda8-0171-afb2-3239-29c388f09240', '\x7b18fe94ce50661bd16d6d737b5d96efd8c2e8b8d85b43fbee5482fb88f0fefc', '2026-09-25 12:34:36.421404+00');
INSERT INTO notification.suppressions VALUES ('ivan@example.com', '01a2db8b-b141-74c5-bcb1-81a784aa7e79', 'manual', '', NULL, '2027-01-03 12:34:54.913384+00', NULL);
INSERT INTO notification.template_versions VALUES ('01a2db8b-b0bf-70b7-8684-1c92d653f4b9', '01a2db8b-7f95-7363-83b9-ab60806c1832', '00000000-0000-0000-0000-000000000000', 'invitation-new-user', 'en', 1, 'Subject: Welcome to {{ organisation_name }}' || chr(10) || '' || chr(10) || '[Your first day]({{ link }})' || chr(10) || '', false, true, '01a0d88f-7816-7729-bb86-4a4ec037976f', '2027-01-03 12:34:54.783391+00');
SELECT pg_catalog.setval('notification.heartbeat_0_5', 1798979698, true);
SELECT pg_catalog.setval('notification.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('notification.outbox_position_seq', 31, true);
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
CREATE UNIQUE INDEX suppressions_id ON notification.suppressions USING btree (id);
CREATE INDEX template_versions_application ON notification.template_versions USING btree (application_id, organisation_id);
CREATE UNIQUE INDEX template_versions_place_version ON notification.template_versions USING btree (organisation_id, template, application_id, language, version);
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON notification.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION notification.note_older_process();
CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON notification.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification) 0[.]4[.]'::text)) EXECUTE FUNCTION notification.note_process_0_4();
