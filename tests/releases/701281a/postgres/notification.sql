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
    "position" bigint NOT NULL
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
CREATE FUNCTION notification.note_older_process() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.older_process_seen_at', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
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
    attempts integer NOT NULL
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
INSERT INTO notification.dead_letters VALUES ('01a2d019-ab50-7137-a5b2-bde4bfb07987', '01a2d019-ab1b-738f-995c-b2deae24a6f8', 'organisation.callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.invitation.callback.v1', 'usher/organisation', '01a2d019-aa43-700a-83e7-db13de7c4a1a', '2027-01-01 07:14:32.859967+00', '\x0a2430316132643031392d616134332d373030612d383365372d646231336465376334613161122430316132643031392d396531332d373434392d623939662d3132383039626335616632391a077265766f6b6564', '00-414ed9d20a15ae5335e88f8f665a89f9-ca539a031c07ab9c-01', 1, 'waiting', NULL, '2027-01-01 07:14:32.912318+00', '2027-01-01 07:14:32.912318+00');
INSERT INTO notification.dead_letters VALUES ('01a2d019-c4de-7606-aeba-32545b74e0a4', '01a2d019-c460-774b-89ee-b385896a17cb', 'organisation.access-callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.application.callback.v1', 'usher/organisation', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', '2027-01-01 07:14:39.328405+00', '\x0a2430316132643031392d623964342d373263302d626437382d353563666630396430636630122462383963613936382d323932352d343230352d396437642d366264383465643737646564', '00-eb603c0225e454cc8f2f72272a831b7a-4d25e85c250b4f3e-01', 1, 'waiting', NULL, '2027-01-01 07:14:39.454574+00', '2027-01-01 07:14:39.454574+00');
INSERT INTO notification.deliveries VALUES ('01a0cd1d-9054-76d2-8d04-419d07eedbb3', '01a0cd1d-8ffe-7048-bada-cb1db253bdee', 'vera@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8ffe-7048-bada-cb1c12985f3e', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a0cd1d-9054-76d2-8d04-419ea7fb2e38', NULL, '<01a0cd1d-9054-76d2-8d04-419d07eedbb3.194EP75WbhU0I527CJ9ntuvCP9SnnBftzD93R4Sf6qA@localhost.localdomain>', 1, 1, '2026-09-23 07:14:21.828928+00', 'organisation.invitation.created.v1', '\x0a2430316130636431642d386666652d373034382d626164612d636231633132393835663365122430316130636431642d386661342d373232632d613435642d3735306531303630656132631801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 0, 0, 2, NULL, '2026-09-23 07:14:21.908797+00', '2026-09-23 07:14:21.986411+00', '3ed980f8-96ca-416d-9888-f72e24e809d4');
INSERT INTO notification.deliveries VALUES ('01a2691a-5c69-73ac-bcb0-4c6900b4f7e5', '01a2691a-5c16-7296-9955-5678b421cebb', 'vera@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a2691a-5c16-7296-9955-5677c8172440', NULL, NULL, 'invitation-existing-user', 'en', 'sent', '', 1, '', '01a2691a-5c69-73ac-bcb0-4c6a17ba57e1', NULL, '<01a2691a-5c69-73ac-bcb0-4c6900b4f7e5.2Pml1FRr5iUjOp2M3UFykjxSxZ1p4VD4MOFqHakOKKs@localhost.localdomain>', 1, 1, '2026-12-12 07:14:24.924915+00', 'organisation.invitation.created.v1', '\x0a2430316132363931612d356331362d373239362d393935352d353637376338313732343430122430316130636431642d386661342d373232632d613435642d3735306531303630656132631801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 0, 0, 2, NULL, '2026-12-12 07:14:25.001279+00', '2026-12-12 07:14:25.040987+00', '3ed980f8-96ca-416d-9888-f72e24e809d4');
INSERT INTO notification.deliveries VALUES ('01a2caf3-3700-77be-b6b3-28015d3f6a6f', '01a2caf3-36ba-705d-b7f0-d674eb0b9265', 'wim@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', NULL, NULL, 'invitation-new-user', 'en', 'suppressed', 'restore_held', 1, 'transient error (451): later', NULL, NULL, '<01a2caf3-3700-77be-b6b3-28015d3f6a6f.NghqF8eA9q0Q11vNE3hp01Fty_XSUDe2cqxCVW86_RE@localhost.localdomain>', 1, 1, '2026-12-31 07:14:26.621438+00', 'organisation.invitation.created.v1', '\x0a2430316132636166332d333662612d373035642d623766302d643637333138613866616132122430316130636431642d386661342d373232632d613435642d3735306531303630656132631801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 1, 0, 3, NULL, '2026-12-31 07:14:26.688017+00', '2027-01-01 07:14:27.295991+00', '24ed3eed-eaf5-46f7-b9e2-7f184654397e');
INSERT INTO notification.deliveries VALUES ('01a2d019-9c68-75ff-aeda-e764bf895d68', '01a2d019-955c-7315-bbd6-cdb052a91c90', 'vera@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a2691a-5c16-7296-9955-5677c8172440', NULL, NULL, 'invitation-expired', 'en', 'suppressed', 'restore_held', 0, '', NULL, NULL, '<01a2d019-9c68-75ff-aeda-e764bf895d68.nyaTh0BagUdtiBMw_5m-SG1ciF-98bnQGN5NVaXuWnE@localhost.localdomain>', 1, 1, '2027-01-01 07:14:28.663127+00', 'organisation.invitation.expired.v1', '\x0a2430316132363931612d356331362d373239362d393935352d353637376338313732343430122430316130636431642d386661342d373232632d613435642d3735306531303630656132631801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 0, 0, 1, NULL, '2027-01-01 07:14:29.081524+00', '2027-01-01 07:14:29.081524+00', '3ed980f8-96ca-416d-9888-f72e24e809d4');
INSERT INTO notification.deliveries VALUES ('01a2d019-9da2-7567-b0c7-d23a4d75cecb', '01a2d019-954a-74f9-a861-7fb6556f792e', 'wim@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', NULL, NULL, 'invitation-reminder', 'en', 'suppressed', 'restore_held', 0, '', NULL, NULL, '<01a2d019-9da2-7567-b0c7-d23a4d75cecb.sZcrkC57i1uKN2etFofwC5f-Rzj0P__4vgJyiJ29gr0@localhost.localdomain>', 1, 1, '2027-01-01 07:14:29.14325+00', 'organisation.invitation.reminded.v1', '\x0a2430316132636166332d333662612d373035642d623766302d643637333138613866616132122430316130636431642d386661342d373232632d613435642d3735306531303630656132631801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 0, 0, 1, NULL, '2027-01-01 07:14:29.39352+00', '2027-01-01 07:14:29.39352+00', '24ed3eed-eaf5-46f7-b9e2-7f184654397e');
INSERT INTO notification.deliveries VALUES ('01a2d019-9eee-71c4-97ef-1cecea8a061c', '01a2d019-9ec9-7450-aa1b-f4186e1c089f', 'dean@example.com', '01a2d019-9d90-7452-996d-7e0940613dfc', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-9eee-71c4-97ef-1ced1ca3c568', NULL, '<01a2d019-9eee-71c4-97ef-1cecea8a061c.87x8gAqqe7pKxvTWEtFJFyFVXjlnr4d3O4UhWDYXuG8@localhost.localdomain>', 1, 1, '2027-01-01 07:14:29.708009+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d396563392d373435302d616131622d663431376532636133336330122430316132643031392d396439302d373435322d393936642d3765303934303631336466631801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:29.742837+00', '2027-01-01 07:14:29.782597+00', '58d75d5b-3881-475d-9d2f-998ff5d91e9c');
INSERT INTO notification.deliveries VALUES ('01a2d019-a22b-72e6-ab4b-f5c1487a06c1', '01a2d019-a1d2-71f1-bb44-eda3d82b9c3c', 'ada@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-a1d2-71f1-bb44-eda215b65326', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-a22b-72e6-ab4b-f5c261308584', NULL, '<01a2d019-a22b-72e6-ab4b-f5c1487a06c1.p-KguZJ3Q4ZwMoLANx_6zldueEOkN_ScY2IaoVOMkbM@localhost.localdomain>', 1, 1, '2027-01-01 07:14:30.490209+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d613164322d373166312d626234342d656461323135623635333236122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:30.571272+00', '2027-01-01 07:14:30.610447+00', '31200119-a30a-49ef-b341-b0e8baef9295');
INSERT INTO notification.deliveries VALUES ('01a2d019-a5fd-74bf-9fea-bfd708910f1e', '01a2d019-a576-74f8-9a6b-900bf8be771b', 'owner@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-a54f-764e-89d4-a0c96c5dbfde', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', '01a2d019-a5fd-74bf-9fea-bfd82d1aa11f', NULL, '<01a2d019-a5fd-74bf-9fea-bfd708910f1e.12cknxQsqqeFWx0hBgf1_XDwVpgH-YctlvFhQHB2ou4@localhost.localdomain>', 1, 0, '2027-01-01 07:14:31.414309+00', 'organisation.access_request.mail.v1', '\x0a2430316132643031392d613534662d373634652d383964342d613063393663356462666465122430316132643031392d396531332d373434392d623939662d3132383039626335616632391a2430316130636431642d386233662d373438362d623338652d34383034363336363632613020022a2430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:31.549398+00', '2027-01-01 07:14:31.632932+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-a668-77e0-bd70-11fc35a90dcf', '01a2d019-a576-74f8-9a6b-900c172c8c16', 'dean@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-a54f-764e-89d4-a0c96c5dbfde', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', '01a2d019-a668-77e0-bd70-11fd370bb6bc', NULL, '<01a2d019-a668-77e0-bd70-11fc35a90dcf.casq3yqpkQ029bZU3rfBxLZlyUE67fVbA9y-SRhSRIA@localhost.localdomain>', 1, 0, '2027-01-01 07:14:31.414475+00', 'organisation.access_request.mail.v1', '\x0a2430316132643031392d613534662d373634652d383964342d613063393663356462666465122430316132643031392d396531332d373434392d623939662d3132383039626335616632391a2435386437356435622d333838312d343735642d396432662d39393866663564393165396320022a2430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:31.656814+00', '2027-01-01 07:14:31.795741+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-a694-70d0-b037-cd6a1768e95e', '01a2d019-a573-7495-9d4d-4032db48ce45', 'ada@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-a54f-764e-89d4-a0c96c5dbfde', NULL, 'access-request-received', 'en', 'sent', '', 1, '', '01a2d019-a694-70d0-b037-cd6bf9c41eb0', NULL, '<01a2d019-a694-70d0-b037-cd6a1768e95e.wYJGRj8qdvk_rue7v6GlCdjCLg_0Jh782j1PTI3CtQ4@localhost.localdomain>', 1, 0, '2027-01-01 07:14:31.411082+00', 'organisation.access_request.mail.v1', '\x0a2430316132643031392d613534662d373634652d383964342d613063393663356462666465122430316132643031392d396531332d373434392d623939662d3132383039626335616632391a2433313230303131392d613330612d343965662d623334312d62306538626165663932393520012a2430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:31.700602+00', '2027-01-01 07:14:31.873862+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-a808-735b-98a8-977cb0e562ea', '01a2d019-a7e5-7319-ab0d-34d59a09a109', 'ada@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, '31200119-a30a-49ef-b341-b0e8baef9295', 'new-device', 'en', 'sent', '', 1, '', '01a2d019-a808-735b-98a8-977d4a142ee0', NULL, '<01a2d019-a808-735b-98a8-977cb0e562ea.hC0XXzU2ejJtmKp31NFWXqcO3ESNgqD0lBGd2I8jt8k@localhost.localdomain>', 1, 0, '2027-01-01 07:14:32.037851+00', 'identity.account.mail.v1', '\x0803122430316132643031392d613765352d373331392d616230642d333464343730663733366232', 0, 0, 2, NULL, '2027-01-01 07:14:32.071996+00', '2027-01-01 07:14:32.141569+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-aa8f-7288-a54e-9930dd595614', '01a2d019-aa43-700a-83e7-db14c47951b4', 'heidi@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-aa43-700a-83e7-db13de7c4a1a', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-aa8f-7288-a54e-9931c12633ee', NULL, '<01a2d019-aa8f-7288-a54e-9930dd595614.zzxcMpy8zNyrpfJpcTNA_--wcuJYO5zGAXYBJllJ1jk@localhost.localdomain>', 1, 1, '2027-01-01 07:14:32.651692+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d616134332d373030612d383365372d646231336465376334613161122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:32.7194+00', '2027-01-01 07:14:32.745903+00', 'a99aee39-2d68-4881-9905-6a1763cccb11');
INSERT INTO notification.deliveries VALUES ('01a2d019-ad47-73fc-bffd-21f0ce7746d2', '01a2d019-acfe-76ef-860d-ab86f9fa9d05', 'judy@example.com', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '01a2d019-acfe-76ef-860d-ab8594f905ac', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-ad47-73fc-bffd-21f1d8b476c4', NULL, '<01a2d019-ad47-73fc-bffd-21f0ce7746d2.s57CeekDeg_6oSbPeuc5FYW0F6Cf9Wile6sLuj6FtMw@localhost.localdomain>', 1, 1, '2027-01-01 07:14:33.351599+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d616366652d373665662d383630642d616238353934663930356163122430316132643031392d616339342d373561322d623361652d3966366435336466386538361801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:33.415756+00', '2027-01-01 07:14:33.447043+00', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314');
INSERT INTO notification.deliveries VALUES ('01a2d019-b086-728c-87c0-d49bd1d42e65', '01a2d019-b052-77bb-9eab-e026ccaef30d', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'sign-in-code', 'en', 'sent', '', 1, '', '01a2d019-b087-7597-9f9c-cd8b68c0b719', NULL, '<01a2d019-b086-728c-87c0-d49bd1d42e65.E1lz1EbRrf-LjjphMV4SOQxPJx6I6xAT_aSlMR1vPX0@localhost.localdomain>', 1, 0, '2027-01-01 07:14:34.194365+00', 'identity.account.mail.v1', '\x080d122430316132643031392d623034642d373264642d613438362d396130396635653136366663', 0, 0, 2, NULL, '2027-01-01 07:14:34.24696+00', '2027-01-01 07:14:34.283133+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-b1a7-7638-8d5b-d582d20d72d7', '01a2d019-b15f-722a-bfc3-856d4763fec5', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'factors-changed', 'en', 'sent', '', 1, '', '01a2d019-b1a7-7638-8d5b-d5835d430c11', NULL, '<01a2d019-b1a7-7638-8d5b-d582d20d72d7.bZ5S7N1hJtQilkkI3O_0uv9uBQUVqcHdNNiwoJ0KaEk@localhost.localdomain>', 1, 0, '2027-01-01 07:14:34.463717+00', 'identity.account.mail.v1', '\x080e122430316132643031392d623135622d373533652d386165312d656163623163383066633637', 0, 0, 2, NULL, '2027-01-01 07:14:34.535917+00', '2027-01-01 07:14:34.576366+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-b29c-73a7-9987-27ad1ca32b6d', '01a2d019-b280-738d-935c-74f37b310c80', 'judy@example.com', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'factors-changed', 'en', 'sent', '', 1, '', '01a2d019-b29c-73a7-9987-27ae4d2f6b26', NULL, '<01a2d019-b29c-73a7-9987-27ad1ca32b6d.rQvgXAPFELCiKzRnpZa4G2lHVzIopszPfE0Hscxr6OY@localhost.localdomain>', 1, 0, '2027-01-01 07:14:34.752192+00', 'identity.account.mail.v1', '\x080e122430316132643031392d623236652d373765332d383466622d366638353064313639616263', 0, 0, 2, NULL, '2027-01-01 07:14:34.780446+00', '2027-01-01 07:14:34.835047+00', NULL);
INSERT INTO notification.deliveries VALUES ('01a2d019-b3b9-753d-97d2-f8b18fe53f0f', '01a2d019-b396-7444-bc4e-c0e29540b928', 'ken@staff.example', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-b3b9-753d-97d2-f8b2956b8a7c', NULL, '<01a2d019-b3b9-753d-97d2-f8b18fe53f0f.ZKSuSHZKG5qLN6b7jkgcfzLf7QEMSsgIicAReKnMqAc@localhost.localdomain>', 1, 1, '2027-01-01 07:14:35.032647+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d623339362d373434342d626334652d633065316263303364386566122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:35.065505+00', '2027-01-01 07:14:35.097185+00', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8');
INSERT INTO notification.deliveries VALUES ('01a2d019-b558-7423-81dd-f8f2cc6d4470', '01a2d019-b528-7616-9275-482f5d14c2e9', 'lena@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-b528-7616-9275-482e424af601', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-b558-7423-81dd-f8f32e881d18', NULL, '<01a2d019-b558-7423-81dd-f8f2cc6d4470.V7JUwqqgPwnnpUCryubvrBh1AfUUtczrWmsvniIclaM@localhost.localdomain>', 1, 1, '2027-01-01 07:14:35.43504+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d623532382d373631362d393237352d343832653432346166363031122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:35.480736+00', '2027-01-01 07:14:35.516417+00', '5eedd861-d231-4fda-a450-620064acf863');
INSERT INTO notification.deliveries VALUES ('01a2d019-bc74-74e8-8a4c-bdf6b57b8644', '01a2d019-bc43-7489-9e8e-8a003dbae35e', 'rita@example.com', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-bc43-7489-9e8e-89ff659d22f7', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-bc74-74e8-8a4c-bdf7bc61d56d', NULL, '<01a2d019-bc74-74e8-8a4c-bdf6b57b8644.fmya1LXE6xNplvqqQWN9BwwkXBRl_boRQBUIyHVdHkQ@localhost.localdomain>', 1, 1, '2027-01-01 07:14:37.255484+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d626334332d373438392d396538652d383966663635396432326637122430316132643031392d623866362d373233322d613432322d3762653831393861393639331801222430316132643031392d623866362d373233322d613432322d376265383139386139363933', 0, 0, 2, NULL, '2027-01-01 07:14:37.300521+00', '2027-01-01 07:14:37.365139+00', 'f1b91ef1-c897-4fc1-9d59-dee5d495fb30');
INSERT INTO notification.deliveries VALUES ('01a2d019-c58c-7778-b194-f90edf3f23e8', '01a2d019-c54c-7044-a7bc-b17f38559a5a', 'uma@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a2d019-c54c-7044-a7bc-b17ed94233f0', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-c58c-7778-b194-f90f1d2dd243', NULL, '<01a2d019-c58c-7778-b194-f90edf3f23e8.vfZl00CQvQk6bnZkOsA7iwP_IFjf0swnEkvTwkpTw6Q@localhost.localdomain>', 1, 1, '2027-01-01 07:14:39.571729+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d633534632d373034342d613762632d623137656439343233336630122430316130636431642d386661342d373232632d613435642d3735306531303630656132631801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 0, 0, 2, NULL, '2027-01-01 07:14:39.62822+00', '2027-01-01 07:14:39.688557+00', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c');
INSERT INTO notification.deliveries VALUES ('01a2d019-d261-7580-ac20-118b60755189', '01a2d019-d234-7719-8842-da63c53feb2a', 'eve@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-d234-7719-8842-da627c36104c', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', '01a2d019-d261-7580-ac20-118c9aa6912e', NULL, '<01a2d019-d261-7580-ac20-118b60755189.3YKJQD_fR5ZyHTfv2XOoEF7K4K3k-U5SmoiOkPBZYyw@localhost.localdomain>', 1, 1, '2027-01-01 07:14:42.870956+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d643233342d373731392d383834322d646136323763333631303463122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 0, 0, 2, NULL, '2027-01-01 07:14:42.913794+00', '2027-01-01 07:14:42.951474+00', '0bd4ddf4-d576-4c81-b8b4-188737fa4e21');
INSERT INTO notification.deliveries VALUES ('01a2d019-d319-73af-aaa7-d96b3d5a8e0c', '01a2d019-d2cb-71bd-b831-d17890fc4f16', 'frank@example.com', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-d2cb-71bd-b831-d177a1ad0625', NULL, NULL, 'invitation-new-user', 'en', 'queued', 'delayed', 1, 'transient error (451): later', '01a2d019-d319-73af-aaa7-d96c9698d23d', NULL, '<01a2d019-d319-73af-aaa7-d96b3d5a8e0c.zzPjhJZc4mXFRNCl494qaYbobTvjDn0tyX_L3PpK-r8@localhost.localdomain>', 1, 1, '2027-01-01 07:14:43.024766+00', 'organisation.invitation.created.v1', '\x0a2430316132643031392d643263622d373162642d623833312d643137376131616430363235122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', 1, 0, 2, '2027-01-01 08:19:43.141331+00', '2027-01-01 07:14:43.096997+00', '2027-01-01 07:14:43.141331+00', '754ed8c2-d394-4a25-b48f-a542093ef30c');
INSERT INTO notification.deliveries VALUES ('01a2d019-d4fe-7352-9f8d-7efaea11d437', '01a2d019-d416-70ae-b27a-29938d27a3ad', 'owner@example.com', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, NULL, '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'access-review-asked', 'en', 'sent', '', 1, '', '01a2d019-d4fe-7352-9f8d-7efb93a6b273', NULL, '<01a2d019-d4fe-7352-9f8d-7efaea11d437.K2jDmVxXdqzdOSKDm3AhnFMI8lkGJoWo46kXHCqljss@localhost.localdomain>', 1, 0, '2027-01-01 07:14:43.350491+00', 'organisation.access_review.mail.v1', '\x0a2430316132643031392d636333622d373439352d393465312d336431666236663236663736122430316130636431642d386233662d373438362d623338652d3438303436333636363261301801222430316130636431642d386661342d373232632d613435642d373530653130363065613263', 0, 0, 2, NULL, '2027-01-01 07:14:43.582685+00', '2027-01-01 07:14:43.622078+00', NULL);
INSERT INTO notification.delivery_attempts VALUES ('01a0cd1d-9054-76d2-8d04-419d07eedbb3', 1, 1, '2026-09-23 07:14:21.908797+00', '2026-09-23 07:14:21.986411+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2691a-5c69-73ac-bcb0-4c6900b4f7e5', 1, 1, '2026-12-12 07:14:25.001279+00', '2026-12-12 07:14:25.040987+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2caf3-3700-77be-b6b3-28015d3f6a6f', 1, 1, '2026-12-31 07:14:26.688017+00', '2026-12-31 07:14:26.773665+00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-9eee-71c4-97ef-1cecea8a061c', 1, 1, '2027-01-01 07:14:29.742837+00', '2027-01-01 07:14:29.782597+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-a22b-72e6-ab4b-f5c1487a06c1', 1, 1, '2027-01-01 07:14:30.571272+00', '2027-01-01 07:14:30.610447+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-a5fd-74bf-9fea-bfd708910f1e', 1, 1, '2027-01-01 07:14:31.549398+00', '2027-01-01 07:14:31.632932+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-a668-77e0-bd70-11fc35a90dcf', 1, 1, '2027-01-01 07:14:31.656814+00', '2027-01-01 07:14:31.795741+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-a694-70d0-b037-cd6a1768e95e', 1, 1, '2027-01-01 07:14:31.700602+00', '2027-01-01 07:14:31.873862+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-a808-735b-98a8-977cb0e562ea', 1, 1, '2027-01-01 07:14:32.071996+00', '2027-01-01 07:14:32.141569+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-aa8f-7288-a54e-9930dd595614', 1, 1, '2027-01-01 07:14:32.7194+00', '2027-01-01 07:14:32.745903+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-ad47-73fc-bffd-21f0ce7746d2', 1, 1, '2027-01-01 07:14:33.415756+00', '2027-01-01 07:14:33.447043+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-b086-728c-87c0-d49bd1d42e65', 1, 1, '2027-01-01 07:14:34.24696+00', '2027-01-01 07:14:34.283133+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-b1a7-7638-8d5b-d582d20d72d7', 1, 1, '2027-01-01 07:14:34.535917+00', '2027-01-01 07:14:34.576366+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-b29c-73a7-9987-27ad1ca32b6d', 1, 1, '2027-01-01 07:14:34.780446+00', '2027-01-01 07:14:34.835047+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-b3b9-753d-97d2-f8b18fe53f0f', 1, 1, '2027-01-01 07:14:35.065505+00', '2027-01-01 07:14:35.097185+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-b558-7423-81dd-f8f2cc6d4470', 1, 1, '2027-01-01 07:14:35.480736+00', '2027-01-01 07:14:35.516417+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-bc74-74e8-8a4c-bdf6b57b8644', 1, 1, '2027-01-01 07:14:37.300521+00', '2027-01-01 07:14:37.365139+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-c58c-7778-b194-f90edf3f23e8', 1, 1, '2027-01-01 07:14:39.62822+00', '2027-01-01 07:14:39.688557+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-d261-7580-ac20-118b60755189', 1, 1, '2027-01-01 07:14:42.913794+00', '2027-01-01 07:14:42.951474+00', 'sent', '', 0, '', '');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-d319-73af-aaa7-d96b3d5a8e0c', 1, 1, '2027-01-01 07:14:43.096997+00', '2027-01-01 07:14:43.141331+00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO notification.delivery_attempts VALUES ('01a2d019-d4fe-7352-9f8d-7efaea11d437', 1, 1, '2027-01-01 07:14:43.582685+00', '2027-01-01 07:14:43.622078+00', 'sent', '', 0, '', '');
INSERT INTO notification.event_log VALUES ('01a2d019-d12b-76be-84a6-9099d7a801c0', 1, 2187006976299968768, 'notification.template.updated.v1', '01a2d019-9d90-7452-996d-7e0940613dfc', '\x0a2430316132643031392d396439302d373435322d393936642d3765303934303631336466631a13696e7669746174696f6e2d6e65772d757365722202656e2801322430316130636431642d386233662d373438362d623338652d343830343633363636326130', '00-83f2ffa6862be071c74004156fbfb29e-ac34c42013f10947-01', '2027-01-01 07:14:42.603031+00');
INSERT INTO notification.event_log VALUES ('01a2d019-d1a2-77d2-a9b4-500c4a42c7a7', 2, 2723194128692985856, 'notification.sender.updated.v1', '01a2d019-9d90-7452-996d-7e0940613dfc', '\x0a2430316132643031392d396439302d373435322d393936642d37653039343036313364666310011a2430316130636431642d386233662d373438362d623338652d343830343633363636326130', '00-ab0f7d38a2836eaa5f59c2281c79fa6c-7868c79dbb02dd93-01', '2027-01-01 07:14:42.722503+00');
INSERT INTO notification.event_log VALUES ('01a2d019-d1f9-7060-bac3-727318d40d35', 3, 8445026904950615040, 'notification.mail_action.taken.v1', '01a2d019-d1ed-77f0-9b6a-0ab43d2506ca', '\x0a137375707072657373696f6e732e637265617465122430303030303030302d303030302d303030302d303030302d3030303030303030303030301a2430316130636431642d386233662d373438362d623338652d34383034363336363632613028013a2430316132643031392d643165642d373766302d396236612d30616234336432353036636142066d616e75616c', '00-8bf75c61331ab2f46d78f05b05895223-f334a3fbce8a8209-01', '2027-01-01 07:14:42.809821+00');
INSERT INTO notification.event_log_bounds VALUES (1, 3, 0, 0);
INSERT INTO notification.formats VALUES (2, '-- The column has no default, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.' || chr(10) || 'ALTER TABLE suppressions ADD COLUMN further_reason varchar(16);' || chr(10) || '', '0.4.0+701281a', 1);
INSERT INTO notification.formats VALUES (3, '', '0.4.0+701281a', 1);
INSERT INTO notification.formats VALUES (4, '-- The restores from a backup. Only the newest counts.' || chr(10) || 'CREATE TABLE restores (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    decision varchar(16)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- For the deletion of a root. Changes of templates wait while the table is read once.' || chr(10) || 'CREATE INDEX template_versions_application ON template_versions (application_id, organisation_id);' || chr(10) || '' || chr(10) || '-- For erasures. Deliveries wait while the table is read once: about a second for a million rows.' || chr(10) || 'CREATE INDEX deliveries_user_id ON deliveries (user_id) WHERE user_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The key that hashes erased addresses in `suppressions`, masked with each secret key that the service has had.' || chr(10) || 'CREATE TABLE suppression_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    masked_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- For erasures, and the download of personal data. Deliveries wait while the table is read once more.' || chr(10) || 'ALTER TABLE deliveries ADD COLUMN invitee_id uuid;' || chr(10) || 'CREATE INDEX deliveries_invitee_id ON deliveries (invitee_id) WHERE invitee_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.4.0+701281a', 1);
INSERT INTO notification.full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);
INSERT INTO notification.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One mail to one recipient for one event.' || chr(10) || 'CREATE TABLE deliveries (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    recipient text NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- What it is about: one of them.' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    user_id uuid,' || chr(10) || '    template text NOT NULL,' || chr(10) || '    locale text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    reason varchar(32) NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    claim_id uuid,' || chr(10) || '    claim_expires_at timestamptz,' || chr(10) || '    message_id text NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    event_at timestamptz NOT NULL,' || chr(10) || '    cause_key text NOT NULL,' || chr(10) || '    cause_payload bytea NOT NULL,' || chr(10) || '    delays integer NOT NULL,' || chr(10) || '    losses integer NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    overdue_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);' || chr(10) || '-- One page of an organisation, of an invitation, and of those in a state or to an address anywhere.' || chr(10) || 'CREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);' || chr(10) || 'CREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);' || chr(10) || 'CREATE INDEX deliveries_state_id ON deliveries (state, id);' || chr(10) || 'CREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);' || chr(10) || 'CREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN (''queued'', ''sending'');' || chr(10) || '' || chr(10) || 'CREATE TABLE delivery_attempts (' || chr(10) || '    delivery_id uuid NOT NULL,' || chr(10) || '    number integer NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    begun_at timestamptz NOT NULL,' || chr(10) || '    ended_at timestamptz,' || chr(10) || '    outcome varchar(16),' || chr(10) || '    reason varchar(32) NOT NULL,' || chr(10) || '    reply_code integer NOT NULL,' || chr(10) || '    enhanced_status varchar(16) NOT NULL,' || chr(10) || '    words text NOT NULL,' || chr(10) || '    PRIMARY KEY (delivery_id, number)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Addresses that nothing is mailed to.' || chr(10) || 'CREATE TABLE suppressions (' || chr(10) || '    email text NOT NULL PRIMARY KEY,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    reason varchar(16) NOT NULL,' || chr(10) || '    note text NOT NULL,' || chr(10) || '    delivery_id uuid,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- One page, in the order of their making.' || chr(10) || 'CREATE UNIQUE INDEX suppressions_id ON suppressions (id);' || chr(10) || '' || chr(10) || 'CREATE TABLE template_versions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    template varchar(64) NOT NULL,' || chr(10) || '    language varchar(35) NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    is_current boolean NOT NULL,' || chr(10) || '    created_by uuid NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The versions of an override; of two that save at once one comes second. It also finds what applies to' || chr(10) || '-- a mail: at most as many rows as are kept for each of the few places.' || chr(10) || 'CREATE UNIQUE INDEX template_versions_place_version' || chr(10) || '    ON template_versions (organisation_id, template, application_id, language, version);' || chr(10) || '' || chr(10) || '-- Whom an organisation''s mails come from.' || chr(10) || 'CREATE TABLE senders (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    reply_to text NOT NULL,' || chr(10) || '    from_address text NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    updated_by uuid NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Messages that consumers gave up.' || chr(10) || 'CREATE TABLE dead_letters (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    event_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    reason varchar(16) NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    subject uuid,' || chr(10) || '    time timestamptz,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- A message is given up by a queue once, however often the broker tells so.' || chr(10) || 'CREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);' || chr(10) || '-- A page of those in a state.' || chr(10) || 'CREATE INDEX dead_letters_state_id ON dead_letters (state, id);' || chr(10) || '');
INSERT INTO notification.restores VALUES ('01a2d019-9577-70ae-a85a-3a14eb3571ce', '2027-01-01 07:14:27.319265+00', NULL);
INSERT INTO notification.senders VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', 'ABC', '', '', 1, '01a0cd1d-8b3f-7486-b38e-4804636662a0', '2027-01-01 07:14:42.71962+00');
INSERT INTO notification.suppression_keys VALUES ('e592ab97-cb4f-fdc4-133a-31d2bb925d76', '\xf443b0fc6ebf76bb3c8894c9ba5e2f79cc66d4eb71ffbff4b8fac855ed695850', '2026-09-23 07:14:20.812895+00');
INSERT INTO notification.suppressions VALUES ('ivan@example.com', '01a2d019-d1ed-77f0-9b6a-0ab43d2506ca', 'manual', '', NULL, '2027-01-01 07:14:42.797212+00', NULL);
INSERT INTO notification.template_versions VALUES ('01a2d019-d11d-764a-8c5d-ccd0f38ea849', '01a2d019-9d90-7452-996d-7e0940613dfc', '00000000-0000-0000-0000-000000000000', 'invitation-new-user', 'en', 1, 'Subject: Welcome to {{ organisation_name }}' || chr(10) || '' || chr(10) || '[Your first day]({{ link }})' || chr(10) || '', false, true, '01a0cd1d-8b3f-7486-b38e-4804636662a0', '2027-01-01 07:14:42.589448+00');
SELECT pg_catalog.setval('notification.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('notification.outbox_position_seq', 27, true);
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
