CREATE SCHEMA organisation;
CREATE TABLE organisation.access_requests (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    requester_id uuid NOT NULL,
    proposed_by uuid,
    roles text NOT NULL,
    application_id uuid,
    invitation_id uuid,
    target character varying(128) NOT NULL,
    reason text NOT NULL,
    state character varying(16) NOT NULL,
    overdue boolean NOT NULL,
    no_approvers boolean NOT NULL,
    decided_by uuid,
    decision_reason text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    remind_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    decided_at timestamp with time zone,
    next_change_at timestamp with time zone
);
CREATE TABLE organisation.application_access (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL,
    role_id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.applications (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    display_name character varying(200) NOT NULL,
    redirect_urls text NOT NULL,
    callback_hosts text NOT NULL,
    default_role_id uuid NOT NULL,
    assign_on_invite boolean NOT NULL,
    secret_generation integer NOT NULL,
    is_public boolean NOT NULL,
    is_open boolean NOT NULL,
    is_organisation_needed boolean NOT NULL,
    logout_urls text NOT NULL,
    initiate_login_url text NOT NULL,
    backchannel_logout_url text NOT NULL,
    id_token_algorithm character varying(8) NOT NULL,
    scopes text NOT NULL,
    client_secret_hash bytea,
    earlier_client_secret_hash bytea,
    earlier_client_secret_expires_at timestamp with time zone,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    for_organisations_below boolean DEFAULT true NOT NULL,
    has_id_token_claims boolean DEFAULT false NOT NULL,
    has_jwt_access_tokens boolean DEFAULT false NOT NULL,
    api_application_id uuid,
    has_registration boolean DEFAULT false NOT NULL,
    has_directory_registration boolean DEFAULT false NOT NULL,
    access_url text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.attempts (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    attempts integer NOT NULL,
    is_given_up boolean NOT NULL,
    last_error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.audit_chain (
    id integer NOT NULL,
    sequence bigint NOT NULL,
    hash bytea NOT NULL
);
CREATE TABLE organisation.audit_records (
    id uuid NOT NULL,
    sequence bigint,
    at timestamp with time zone NOT NULL,
    actor_id uuid,
    actor_kind character varying(16) NOT NULL,
    on_behalf_of uuid,
    action character varying(64) NOT NULL,
    refusal character varying(64) NOT NULL,
    organisation_id uuid,
    target_kind character varying(32) NOT NULL,
    target_id uuid,
    invitation_id uuid,
    access_request_id uuid,
    details text NOT NULL,
    previous_hash bytea,
    hash bytea
);
CREATE TABLE organisation.directories (
    id uuid NOT NULL,
    version integer NOT NULL,
    domains text NOT NULL
);
CREATE TABLE organisation.formats (
    format integer NOT NULL,
    sql text NOT NULL,
    version text NOT NULL,
    oldest_reader integer NOT NULL
);
CREATE TABLE organisation.inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.invitation_import_rows (
    id uuid NOT NULL,
    import_id uuid NOT NULL,
    line integer NOT NULL,
    email text NOT NULL,
    display_name text NOT NULL,
    content bytea NOT NULL,
    state character varying(16) NOT NULL,
    invitation_id uuid,
    reason character varying(64) NOT NULL,
    wrong_column character varying(32) NOT NULL,
    message text NOT NULL,
    roles text DEFAULT ''::text NOT NULL,
    needs_confirmation boolean DEFAULT false NOT NULL,
    organisation_name text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.invitation_imports (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    file_name character varying(200) NOT NULL,
    state character varying(16) NOT NULL,
    stop_reason character varying(64) NOT NULL,
    inviter_id uuid NOT NULL,
    inviter_kind character varying(16) NOT NULL,
    ignored_columns text NOT NULL,
    unchecked_rows integer NOT NULL,
    invitable_rows integer NOT NULL,
    invited_rows integer NOT NULL,
    existing_rows integer NOT NULL,
    differing_rows integer NOT NULL,
    refused_rows integer NOT NULL,
    batches integer NOT NULL,
    next_batch_at timestamp with time zone,
    paused_until timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    skipped_lines text DEFAULT ''::text NOT NULL,
    skipped_line_count integer DEFAULT 0 NOT NULL,
    unknown_languages text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.invitation_words (
    organisation_id uuid NOT NULL,
    word bytea NOT NULL,
    invitation_id uuid NOT NULL
);
CREATE TABLE organisation.invitations (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    email character varying(254) NOT NULL,
    display_name character varying(200) NOT NULL,
    first_name character varying(200) DEFAULT ''::character varying NOT NULL,
    last_name character varying(200) DEFAULT ''::character varying NOT NULL,
    search_name bytea NOT NULL,
    institution character varying(200) DEFAULT ''::character varying NOT NULL,
    locale character varying(35) NOT NULL,
    roles text NOT NULL,
    application_id uuid,
    membership_valid_from timestamp with time zone,
    membership_expires_at timestamp with time zone,
    personal_message text DEFAULT ''::text NOT NULL,
    source_id character varying(200) DEFAULT ''::character varying NOT NULL,
    callback_url text DEFAULT ''::text NOT NULL,
    inviter_id uuid NOT NULL,
    inviter_kind character varying(16) NOT NULL,
    invitee_id uuid NOT NULL,
    state character varying(16) NOT NULL,
    issue integer NOT NULL,
    access_request_id uuid,
    delivery_state character varying(16),
    delivery_reason character varying(64) DEFAULT ''::character varying NOT NULL,
    delivery_changed_at timestamp with time zone,
    delivery_version integer DEFAULT 0 NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    remind_at timestamp with time zone,
    expires_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    deleted_at timestamp with time zone,
    application_roles text DEFAULT ''::text NOT NULL,
    phone character varying(16) DEFAULT ''::character varying NOT NULL
);
CREATE TABLE organisation.logos (
    id uuid NOT NULL,
    png bytea NOT NULL
);
CREATE TABLE organisation.membership_roles (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    role_id uuid NOT NULL
);
CREATE TABLE organisation.memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    id uuid NOT NULL,
    search_name bytea NOT NULL,
    state character varying(16) DEFAULT 'active'::character varying NOT NULL,
    is_account_suspended boolean DEFAULT false NOT NULL,
    is_service_account boolean DEFAULT false NOT NULL,
    valid_from timestamp with time zone,
    expires_at timestamp with time zone,
    next_change_at timestamp with time zone,
    version integer DEFAULT 1 NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.migrations (
    sql text NOT NULL
);
CREATE TABLE organisation.organisation_ancestors (
    organisation_id uuid NOT NULL,
    ancestor_id uuid NOT NULL,
    distance integer NOT NULL
);
CREATE TABLE organisation.organisation_words (
    word bytea NOT NULL,
    organisation_id uuid NOT NULL
);
CREATE TABLE organisation.organisations (
    id uuid NOT NULL,
    parent_id uuid,
    depth integer NOT NULL,
    root_id uuid NOT NULL,
    display_name character varying(200) NOT NULL,
    search_name bytea NOT NULL,
    external_id character varying(64) DEFAULT ''::character varying NOT NULL,
    archived_by uuid,
    allowed_domains text DEFAULT ''::text NOT NULL,
    approval_required boolean DEFAULT false NOT NULL,
    default_role character varying(64) DEFAULT ''::character varying NOT NULL,
    existing_account character varying(16) DEFAULT 'inherit'::character varying NOT NULL,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    required_fields character varying(64) DEFAULT ''::character varying NOT NULL,
    help_text text DEFAULT ''::text NOT NULL,
    colour character varying(7) DEFAULT ''::character varying NOT NULL,
    time_zone character varying(64) DEFAULT ''::character varying NOT NULL,
    logo_id uuid,
    life_hours integer DEFAULT 0 NOT NULL,
    sign_in_factor integer DEFAULT 0 NOT NULL,
    is_factor_exception boolean DEFAULT false NOT NULL,
    phone_number integer DEFAULT 0 NOT NULL,
    is_phone_exception boolean DEFAULT false NOT NULL,
    password_accounts integer DEFAULT 0 NOT NULL,
    is_password_exception boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.outbox (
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
ALTER TABLE organisation.outbox ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME organisation.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE organisation.people (
    user_id uuid NOT NULL,
    email character varying(254) NOT NULL,
    search_email bytea NOT NULL,
    display_name character varying(200) NOT NULL,
    as_of timestamp with time zone NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL,
    suspension_as_of timestamp with time zone
);
CREATE TABLE organisation.person_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL
);
CREATE TABLE organisation.removals (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    state character varying(16) NOT NULL,
    is_service_account boolean NOT NULL,
    roles text NOT NULL,
    application_roles text NOT NULL,
    valid_from timestamp with time zone,
    expires_at timestamp with time zone,
    joined_at timestamp with time zone NOT NULL,
    removed_by uuid NOT NULL,
    removed_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.roles (
    id uuid NOT NULL,
    owner_id uuid NOT NULL,
    is_application_role boolean NOT NULL,
    key character varying(64) NOT NULL,
    folded_key character varying(64) NOT NULL,
    display_name character varying(200) NOT NULL,
    permissions bigint NOT NULL,
    application_permissions text DEFAULT ''::text NOT NULL,
    invitable boolean NOT NULL,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    given_below boolean
);
INSERT INTO organisation.access_requests VALUES ('01a2b5fe-f882-7287-867e-4d430476ef69', '01a2b5fe-f481-720c-9980-7da4574c9607', 'c5598f34-b866-460c-85b4-316c8025aaff', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', false, false, NULL, '', '2026-12-27 05:35:15.577749+00', '2026-12-31 05:35:15.577749+00', '2027-01-01 05:35:15.577749+00', '2027-03-27 05:35:15.577749+00', NULL, '2026-12-31 05:35:15.577749+00');
INSERT INTO organisation.application_access VALUES ('c5598f34-b866-460c-85b4-316c8025aaff', '01a2b5fe-f481-720c-9980-7da4574c9607', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', '01a2b5fe-f8b6-7462-a85e-b27af467d6ec', '2026-12-27 05:35:15.693817+00');
INSERT INTO organisation.applications VALUES ('01a2b5fe-f8b5-7785-9e46-8398f63ee656', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:42889', '01a2b5fe-f8b6-7462-a85e-b27af467d6ec', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\xe1b9351fe517e9d54c646815e0efb477b9550529bb7373acbadb801394656574', NULL, NULL, 2, '2026-12-27 05:35:15.633609+00', '2026-12-27 05:35:15.952669+00', true, false, false, NULL, false, false, '');
INSERT INTO organisation.attempts VALUES ('organisation.callbacks', '01a2b5fe-fa66-70e6-8629-3aec0001c660', 1, true, 'the application answered 410: it does not want this callback', '2026-12-27 05:35:16.088997+00', '2026-12-27 05:35:16.088997+00');
INSERT INTO organisation.audit_chain VALUES (1, 30, '\xc15e58723496dea3906d02481d3cc4ef5106e9e44a07aecd6fb6b6fe0ce3da74');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f464-77a8-8f22-47f9f38d1172', 1, '2026-12-27 05:35:14.505544+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'organisations.create', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'organisation', '01a2b5fe-f454-75b4-b4ce-43e105bba137', NULL, NULL, '', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xfa9d5bc55ac6547f89202d02d99b2d52755b1615e4be9421ffa7904090f654f8');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f48a-76bb-963b-14eddd5fc20a', 2, '2026-12-27 05:35:14.551509+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'organisations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'organisation', '01a2b5fe-f481-720c-9980-7da4574c9607', NULL, NULL, '', '\xfa9d5bc55ac6547f89202d02d99b2d52755b1615e4be9421ffa7904090f654f8', '\x8823f0c4ac2dc435bd960ddf730d7a844d4cb4f180269f9c740da90700a01f51');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f4a4-72aa-bc11-a2c87203b48c', 3, '2026-12-27 05:35:14.58705+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'roles.create', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'role', '01a2b5fe-f49a-75d5-b597-bfd005b8f9b6', NULL, NULL, 'key=teacher' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x8823f0c4ac2dc435bd960ddf730d7a844d4cb4f180269f9c740da90700a01f51', '\x2646a032af79ffb6d7cdd77988f80b4697db7d1d3a37c1ef33e8b709faddfc3a');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f4e2-7031-b17a-85322126c36b', 4, '2026-12-27 05:35:14.645704+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'invitation', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121', NULL, 'roles=admin', '\x2646a032af79ffb6d7cdd77988f80b4697db7d1d3a37c1ef33e8b709faddfc3a', '\xedc8cfd8b2278f51f58d17a9cf772f21be1a36101f75af12658e0b5aa88ac02a');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f628-7288-92e8-555b06cf8354', 5, '2026-12-27 05:35:14.955473+00', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0', 'person', NULL, 'invitations.accept', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'membership', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121', NULL, 'roles=admin', '\xedc8cfd8b2278f51f58d17a9cf772f21be1a36101f75af12658e0b5aa88ac02a', '\x6b9190c14fed6d3e9177d98476afed7b67c78320e610f1378fbe42dd1a745b07');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f6ea-74bf-8a5a-88b5b16afa80', 6, '2026-12-27 05:35:15.16739+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-f6e1-71ea-a612-b135403f11f9', '01a2b5fe-f6e1-71ea-a612-b135403f11f9', NULL, 'roles=teacher', '\x6b9190c14fed6d3e9177d98476afed7b67c78320e610f1378fbe42dd1a745b07', '\xb53b0cf5016342e83c8f26ac26dce2c789d77f0b8159fc528a169a7802a95087');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f7f2-753d-8945-ef70fb0a830d', 7, '2026-12-27 05:35:15.408628+00', 'c5598f34-b866-460c-85b4-316c8025aaff', 'person', NULL, 'invitations.accept', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'membership', 'c5598f34-b866-460c-85b4-316c8025aaff', '01a2b5fe-f6e1-71ea-a612-b135403f11f9', NULL, 'roles=teacher', '\xb53b0cf5016342e83c8f26ac26dce2c789d77f0b8159fc528a169a7802a95087', '\xf9d135991e70265dc9a17a5295ce2f4b04beb037c675931e1bb77358e389e20f');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f898-765f-8999-800f5ec0a25e', 8, '2026-12-27 05:35:15.577749+00', 'c5598f34-b866-460c-85b4-316c8025aaff', 'person', NULL, 'access_requests.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'access_request', '01a2b5fe-f882-7287-867e-4d430476ef69', NULL, '01a2b5fe-f882-7287-867e-4d430476ef69', 'role:approver' || chr(10) || 'roles=approver', '\xf9d135991e70265dc9a17a5295ce2f4b04beb037c675931e1bb77358e389e20f', '\x459c7a0c824706f4a5f2cb184ac8106f3ac2104108dbc9474be84110c094cafb');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f8c1-764f-aaff-b081f683c5ad', 9, '2026-12-27 05:35:15.633609+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'applications.create', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'application', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', NULL, NULL, '', '\x459c7a0c824706f4a5f2cb184ac8106f3ac2104108dbc9474be84110c094cafb', '\x7f29fb6df8cf3aa048b279cf4fccfad2054a7ace30bef67cf2175b0fa91c74a1');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f909-748a-bdc3-631a5002c8d5', 10, '2026-12-27 05:35:15.693817+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'applications.grant_access', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'application_access', 'c5598f34-b866-460c-85b4-316c8025aaff', NULL, NULL, 'application=01a2b5fe-f8b5-7785-9e46-8398f63ee656' || chr(10) || 'roles=clerk', '\x7f29fb6df8cf3aa048b279cf4fccfad2054a7ace30bef67cf2175b0fa91c74a1', '\xa7f6f6209f67bf973b8d2aaf4f717cd9c3ec8771b653fd56c42f84fd226a5a0d');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-f9f7-76cf-9ace-c563ee9089bd', 11, '2026-12-27 05:35:15.952669+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'applications.update', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'application', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', NULL, NULL, 'callback_hosts', '\xa7f6f6209f67bf973b8d2aaf4f717cd9c3ec8771b653fd56c42f84fd226a5a0d', '\x7234eb2bcdf52513934292cbd0e91641bce9d22a25a64288edb37aa127a49cf6');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fa1e-7796-8d0d-00431f3bb88a', 12, '2026-12-27 05:35:15.990645+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-fa19-74fa-a206-62831871d738', '01a2b5fe-fa19-74fa-a206-62831871d738', NULL, 'roles=user', '\x7234eb2bcdf52513934292cbd0e91641bce9d22a25a64288edb37aa127a49cf6', '\xde363d66424f39c45c1e834b151e69aeb6a5c9afd58669defdb1ab429bfa40af');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fa66-70e6-8629-3aed6c912832', 13, '2026-12-27 05:35:16.059847+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.revoke', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-fa19-74fa-a206-62831871d738', '01a2b5fe-fa19-74fa-a206-62831871d738', NULL, '', '\xde363d66424f39c45c1e834b151e69aeb6a5c9afd58669defdb1ab429bfa40af', '\xa33108e2e32c195f7679a6ee49482e78c2243d2c1090319996e3f0a50cd719b5');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fac7-764c-8f98-e29b340318e0', 14, '2026-12-27 05:35:16.156297+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'organisations.create', '', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 'organisation', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', NULL, NULL, '', '\xa33108e2e32c195f7679a6ee49482e78c2243d2c1090319996e3f0a50cd719b5', '\x7ce54470689b1efa44d3073f7486ffdab17fb9f7e13390caa076b681b1b12850');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fae7-755b-b5d0-aae01f13adf3', 15, '2026-12-27 05:35:16.194383+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 'invitation', '01a2b5fe-fae3-7533-aea9-2600faea8a14', '01a2b5fe-fae3-7533-aea9-2600faea8a14', NULL, 'roles=user', '\x7ce54470689b1efa44d3073f7486ffdab17fb9f7e13390caa076b681b1b12850', '\xacc9e0b46107b2ece1065a55f3c5933dceb3d351a055fcb7b0625d0192a4ce90');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fbb0-77eb-a850-e29e73bbc98e', 16, '2026-12-27 05:35:16.384632+00', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'person', NULL, 'invitations.accept', '', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 'membership', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', '01a2b5fe-fae3-7533-aea9-2600faea8a14', NULL, 'roles=user', '\xacc9e0b46107b2ece1065a55f3c5933dceb3d351a055fcb7b0625d0192a4ce90', '\x4cdc85863f038d47a6464c1159861531d19a0b9662dc9fcc54448651679893d9');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fca7-7463-b746-ff0d7f00e54c', 17, '2026-12-27 05:35:16.619162+00', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', NULL, NULL, 'field=factors', '\x4cdc85863f038d47a6464c1159861531d19a0b9662dc9fcc54448651679893d9', '\xd1dfeb8c4f0f26b311be42a2f05d66b360edd2d9defe331e6515e6f8074bf46f');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fd00-76ac-b800-f3e9d7813d24', 18, '2026-12-27 05:35:16.722538+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'organisations.update', '', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 'organisation', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', NULL, NULL, 'appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor', '\xd1dfeb8c4f0f26b311be42a2f05d66b360edd2d9defe331e6515e6f8074bf46f', '\x41147cce3aedcbd70b06597ec2661abc608da71233c2117d28ffc5fc97165c4c');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fd04-7209-8428-01b9abc38303', 19, '2026-12-27 05:35:16.705995+00', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', NULL, NULL, 'field=factors', '\x41147cce3aedcbd70b06597ec2661abc608da71233c2117d28ffc5fc97165c4c', '\x36141f3f78c11537605d6158379b315dd2226f5ddc150f4c384f564413458c82');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fd2e-7740-9b82-3a988e46d752', 20, '2026-12-27 05:35:16.768043+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'organisations.update', '', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 'organisation', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', NULL, NULL, 'logo', '\x36141f3f78c11537605d6158379b315dd2226f5ddc150f4c384f564413458c82', '\x26cad124142aab00a363827c5cb79b9a17d207fb1141d93953f73411835e9330');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fd4f-7798-b672-46d7c164f1aa', 21, '2026-12-27 05:35:16.806224+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'directories.create', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2b5fe-fd3c-7756-b9d6-233041064ba1', NULL, NULL, '', '\x26cad124142aab00a363827c5cb79b9a17d207fb1141d93953f73411835e9330', '\x011e03dca445b456090a8fd9c3f36a65e945de754318a3b987aa0b31e588199b');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fd6b-73d2-b621-e15f3d8c020f', 22, '2026-12-27 05:35:16.836349+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-fd66-727d-9d68-ef533654e2f3', '01a2b5fe-fd66-727d-9d68-ef533654e2f3', NULL, 'roles=user', '\x011e03dca445b456090a8fd9c3f36a65e945de754318a3b987aa0b31e588199b', '\xa7e547e8bb3eb926b13f55c942849517ae3c573ecfe126291ec9039302a46e40');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fdfb-767d-8cd0-c0764f820e8d', 23, '2026-12-27 05:35:16.980244+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'roles.create', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'role', '01a2b5fe-fdf4-7682-b69b-8cad93ba1559', NULL, NULL, 'key=auditor' || chr(10) || 'permissions=' || chr(10) || 'invitable=false', '\xa7e547e8bb3eb926b13f55c942849517ae3c573ecfe126291ec9039302a46e40', '\x2a733bfe46752f19b5a865c2369e41ff8ce99a0ba1db2e1c9fb7d2cbf1c38d62');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fdfe-7373-856a-250ca9797489', 24, '2026-12-27 05:35:16.967514+00', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036', NULL, NULL, 'field=directory_id', '\x2a733bfe46752f19b5a865c2369e41ff8ce99a0ba1db2e1c9fb7d2cbf1c38d62', '\x073c9ac2cb192eddc830762e2d67cbd067da36727b9748d646b8739e3d07f59f');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fecd-7276-b3a1-9afa17812f51', 28, '2026-12-27 05:35:17.18902+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'senders.update', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'sender', NULL, NULL, NULL, 'version=1', '\xa578c0ffc689d94276dacdc782036b77e559cc026beaadcf09f3c988ae729671', '\xdb8101663f632762a3eb62c00e2b0ad65a73fe4d084bfeca8c0cab2bb423b329');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-ff6f-71ec-a50c-73a16e5f3cb1', 30, '2026-12-27 05:35:17.352254+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6', NULL, 'roles=teacher', '\x539f41e7138750c3bc56a29c130dd20350819a4a5b8a67b6d2af87971f77a681', '\xc15e58723496dea3906d02481d3cc4ef5106e9e44a07aecd6fb6b6fe0ce3da74');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fe23-7012-af06-32456391ed76', 25, '2026-12-27 05:35:17.020406+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-fe1f-761a-a5ad-aa4d66345476', '01a2b5fe-fe1f-761a-a5ad-aa4d66345476', NULL, 'roles=user' || chr(10) || 'application_roles=auditor', '\x073c9ac2cb192eddc830762e2d67cbd067da36727b9748d646b8739e3d07f59f', '\xbea66ac900c0dd6a0bf889fd6009a139a2897bc96baa9238a3015dafa37c6c22');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fe73-7170-bdeb-39a1ac0a4150', 26, '2026-12-27 05:35:17.09824+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2b5fe-fe64-77f5-805f-07741b57c334', NULL, NULL, '', '\xbea66ac900c0dd6a0bf889fd6009a139a2897bc96baa9238a3015dafa37c6c22', '\xd632de82bf011b1749057f181a25133cc94e7d8261d0b280092e8cabfeab575c');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-fe9f-72b4-a228-a00c2ef7b3cf', 27, '2026-12-27 05:35:17.140975+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'templates.update', '', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'template', NULL, NULL, NULL, 'template=invitation-new-user' || chr(10) || 'language=en' || chr(10) || 'version=1', '\xd632de82bf011b1749057f181a25133cc94e7d8261d0b280092e8cabfeab575c', '\xa578c0ffc689d94276dacdc782036b77e559cc026beaadcf09f3c988ae729671');
INSERT INTO organisation.audit_records VALUES ('01a2b5fe-ff0e-710c-b5fd-bbaad005a55c', 29, '2026-12-27 05:35:17.251786+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5fe-ff06-761f-8eba-f32db92f8224', '01a2b5fe-ff06-761f-8eba-f32db92f8224', NULL, 'roles=teacher', '\xdb8101663f632762a3eb62c00e2b0ad65a73fe4d084bfeca8c0cab2bb423b329', '\x539f41e7138750c3bc56a29c130dd20350819a4a5b8a67b6d2af87971f77a681');
INSERT INTO organisation.audit_records VALUES ('01a2b5ff-03f7-75e8-84a1-728554655a5a', NULL, '2026-12-27 05:35:18.506126+00', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', NULL, 'invitations.create', '', '01a2b5fe-f481-720c-9980-7da4574c9607', 'invitation', '01a2b5ff-03ee-71db-bf36-155d5e94c12d', '01a2b5ff-03ee-71db-bf36-155d5e94c12d', NULL, 'roles=teacher', NULL, NULL);
INSERT INTO organisation.directories VALUES ('01a2b5fe-fd3c-7756-b9d6-233041064ba1', 1, 'staff.example');
INSERT INTO organisation.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- True if the organisations below can see and use the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN api_application_id uuid;' || chr(10) || '' || chr(10) || '-- True if everybody can create an account on the sign-in page of the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The keys of the roles in its application that an invitation offers.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The fields that invitations must have, and the text for links that do not work.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if the organisations below can give this role of an application. Null means: only while it is the default' || chr(10) || '-- role.' || chr(10) || 'ALTER TABLE roles ADD COLUMN given_below boolean;' || chr(10) || '' || chr(10) || '-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second' || chr(10) || '-- for a million invitations.' || chr(10) || 'CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';' || chr(10) || '' || chr(10) || '-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first' || chr(10) || '-- unknown languages.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The keys of the roles that a checked row gives, and true if a person must confirm them.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The name of the row''s organisation. Empty for the organisation of the import.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN logo_id uuid;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- Each new logo has a new identifier, so that browsers can keep it.' || chr(10) || 'CREATE TABLE logos (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    png bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.' || chr(10) || 'CREATE TABLE removals (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    is_service_account boolean NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    joined_at timestamptz NOT NULL,' || chr(10) || '    removed_by uuid NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- E.164; empty if the inviter has named none.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The rule for password accounts, as a level like those for sign-in.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- True if people of a directory can create an account. It is false while everybody can.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    domains text NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The URL that is called when the access of people has changed; empty for none.' || chr(10) || 'ALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';' || chr(10) || '', '0.2.0+afe81f5', 1);
INSERT INTO organisation.inbox VALUES ('organisation.platform-owner', '01a2b5fe-eebd-713f-aaac-57600ee02d63', '2026-12-27 05:35:13.423215+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-f53b-77b6-9cb4-aa3d7f45a856', '2026-12-27 05:35:14.759041+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-f741-7657-93ff-0655b4f4436b', '2026-12-27 05:35:15.280606+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-fa51-7397-96a5-5567191b3212', '2026-12-27 05:35:16.057864+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-fb1b-7618-ad07-5c867bddcc4b', '2026-12-27 05:35:16.259843+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2b5fe-fc8b-76bb-a022-92a41d23773c', '2026-12-27 05:35:16.641905+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2b5fe-fce1-74d9-8691-e4cb28e5cfbc', '2026-12-27 05:35:16.730346+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2b5fe-fd46-7298-ab19-58d888e167ac', '2026-12-27 05:35:16.812993+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-fd9f-7691-9562-8b5cf8affa68', '2026-12-27 05:35:16.906571+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2b5fe-fde7-7060-8f0e-f34d90bca7f2', '2026-12-27 05:35:16.983658+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-fe5e-73b5-989b-ef740586df5e', '2026-12-27 05:35:17.09629+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2b5fe-fe6a-75de-9446-7f2a3c3501c6', '2026-12-27 05:35:17.106085+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2b5fe-fe94-7450-bfa6-1a756b1cd1c3', '2026-12-27 05:35:17.149332+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2b5fe-fec5-751f-a425-9669ca60e479', '2026-12-27 05:35:17.195933+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2b5fe-ff56-771f-8ccb-a90607eda057', '2026-12-27 05:35:17.343744+00');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '\x6465616e', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '\x6578616d706c65', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '\x636f6d', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '\x6465616e406578616d706c652e636f6d', '01a2b5fe-f4d7-74cd-8567-3b096b2c6121');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x616461', '01a2b5fe-f6e1-71ea-a612-b135403f11f9');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5fe-f6e1-71ea-a612-b135403f11f9');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x636f6d', '01a2b5fe-f6e1-71ea-a612-b135403f11f9');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x616461406578616d706c652e636f6d', '01a2b5fe-f6e1-71ea-a612-b135403f11f9');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6865696469', '01a2b5fe-fa19-74fa-a206-62831871d738');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5fe-fa19-74fa-a206-62831871d738');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x636f6d', '01a2b5fe-fa19-74fa-a206-62831871d738');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6865696469406578616d706c652e636f6d', '01a2b5fe-fa19-74fa-a206-62831871d738');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '\x6a756479', '01a2b5fe-fae3-7533-aea9-2600faea8a14');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '\x6578616d706c65', '01a2b5fe-fae3-7533-aea9-2600faea8a14');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '\x636f6d', '01a2b5fe-fae3-7533-aea9-2600faea8a14');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '\x6a756479406578616d706c652e636f6d', '01a2b5fe-fae3-7533-aea9-2600faea8a14');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6b656e', '01a2b5fe-fd66-727d-9d68-ef533654e2f3');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x7374616666', '01a2b5fe-fd66-727d-9d68-ef533654e2f3');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5fe-fd66-727d-9d68-ef533654e2f3');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6b656e4073746166662e6578616d706c65', '01a2b5fe-fd66-727d-9d68-ef533654e2f3');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6c656e61', '01a2b5fe-fe1f-761a-a5ad-aa4d66345476');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5fe-fe1f-761a-a5ad-aa4d66345476');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x636f6d', '01a2b5fe-fe1f-761a-a5ad-aa4d66345476');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6c656e61406578616d706c652e636f6d', '01a2b5fe-fe1f-761a-a5ad-aa4d66345476');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x657665', '01a2b5fe-ff06-761f-8eba-f32db92f8224');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5fe-ff06-761f-8eba-f32db92f8224');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x636f6d', '01a2b5fe-ff06-761f-8eba-f32db92f8224');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x657665406578616d706c652e636f6d', '01a2b5fe-ff06-761f-8eba-f32db92f8224');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6672616e6b', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x636f6d', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6672616e6b406578616d706c652e636f6d', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6772616365', '01a2b5ff-03ee-71db-bf36-155d5e94c12d');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6578616d706c65', '01a2b5ff-03ee-71db-bf36-155d5e94c12d');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x636f6d', '01a2b5ff-03ee-71db-bf36-155d5e94c12d');
INSERT INTO organisation.invitation_words VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '\x6772616365406578616d706c652e636f6d', '01a2b5ff-03ee-71db-bf36-155d5e94c12d');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-f4d7-74cd-8567-3b096b2c6121', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'dean@example.com', '', '', '', '\x6465616e406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0', 'accepted', 1, NULL, 'sent', '', '2026-12-27 05:35:14.736744+00', 2, 2, '2026-12-28 05:35:14.645704+00', '2026-12-29 05:35:14.645704+00', '2026-12-27 05:35:14.645704+00', '2026-12-27 05:35:14.955473+00', NULL, '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-f6e1-71ea-a612-b135403f11f9', '01a2b5fe-f481-720c-9980-7da4574c9607', 'ada@example.com', '', '', '', '\x616461406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', 'c5598f34-b866-460c-85b4-316c8025aaff', 'accepted', 1, NULL, 'sent', '', '2026-12-27 05:35:15.248823+00', 2, 2, '2026-12-28 05:35:15.16739+00', '2026-12-29 05:35:15.16739+00', '2026-12-27 05:35:15.16739+00', '2026-12-27 05:35:15.408628+00', NULL, '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-fa19-74fa-a206-62831871d738', '01a2b5fe-f481-720c-9980-7da4574c9607', 'heidi@example.com', '', '', '', '\x6865696469406578616d706c652e636f6d', '', '', 'user', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', NULL, NULL, '', '', 'http://127.0.0.1:42889/hook?x=1', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', '44ebdc04-5cef-4001-a09e-130b57818f1e', 'revoked', 1, NULL, 'sent', '', '2026-12-27 05:35:16.043608+00', 2, 2, '2026-12-28 05:35:15.990645+00', '2026-12-29 05:35:15.990645+00', '2026-12-27 05:35:15.990645+00', '2026-12-27 05:35:16.059847+00', '2026-12-27 05:35:16.059847+00', '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-fae3-7533-aea9-2600faea8a14', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 'judy@example.com', '', '', '', '\x6a756479406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'accepted', 1, NULL, 'sent', '', '2026-12-27 05:35:16.248165+00', 2, 2, '2026-12-28 05:35:16.194383+00', '2026-12-29 05:35:16.194383+00', '2026-12-27 05:35:16.194383+00', '2026-12-27 05:35:16.384632+00', NULL, '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-fd66-727d-9d68-ef533654e2f3', '01a2b5fe-f481-720c-9980-7da4574c9607', 'ken@staff.example', '', '', '', '\x6b656e4073746166662e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036', 'pending', 1, NULL, 'sent', '', '2026-12-27 05:35:16.891029+00', 2, 1, '2026-12-28 05:35:16.836349+00', '2026-12-29 05:35:16.836349+00', '2026-12-27 05:35:16.836349+00', '2026-12-27 05:35:16.836349+00', NULL, '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-fe1f-761a-a5ad-aa4d66345476', '01a2b5fe-f481-720c-9980-7da4574c9607', 'lena@example.com', '', '', '', '\x6c656e61406578616d706c652e636f6d', '', '', 'user', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', 'b4362b0b-748e-4ea7-8587-095ed2d54a98', 'pending', 1, NULL, 'sent', '', '2026-12-27 05:35:17.082049+00', 2, 1, '2026-12-28 05:35:17.020406+00', '2026-12-29 05:35:17.020406+00', '2026-12-27 05:35:17.020406+00', '2026-12-27 05:35:17.020406+00', NULL, 'auditor', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-ff06-761f-8eba-f32db92f8224', '01a2b5fe-f481-720c-9980-7da4574c9607', 'eve@example.com', '', '', '', '\x657665406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', '7b7df9eb-6629-438c-826a-7dc46f27aa3a', 'pending', 1, NULL, 'sent', '', '2026-12-27 05:35:17.320284+00', 2, 1, '2026-12-28 05:35:17.251786+00', '2026-12-29 05:35:17.251786+00', '2026-12-27 05:35:17.251786+00', '2026-12-27 05:35:17.251786+00', NULL, '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6', '01a2b5fe-f481-720c-9980-7da4574c9607', 'frank@example.com', '', '', '', '\x6672616e6b406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', 'af8b0670-3529-4fbd-99cc-957149bf9523', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-28 05:35:17.352254+00', '2026-12-29 05:35:17.352254+00', '2026-12-27 05:35:17.352254+00', '2026-12-27 05:35:17.352254+00', NULL, '', '');
INSERT INTO organisation.invitations VALUES ('01a2b5ff-03ee-71db-bf36-155d5e94c12d', '01a2b5fe-f481-720c-9980-7da4574c9607', 'grace@example.com', '', '', '', '\x6772616365406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'person', 'f72f1227-f998-4672-9eb5-dfad5cfb3330', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-28 05:35:18.506126+00', '2026-12-29 05:35:18.506126+00', '2026-12-27 05:35:18.506126+00', '2026-12-27 05:35:18.506126+00', NULL, '', '');
INSERT INTO organisation.logos VALUES ('01a2b5fe-fd26-7036-9f3e-c8016cf61364', '\x89504e470d0a1a0a0000000d4948445200000060000000600103000000d856e57b00000006504c5445ffffff0b5d4bb78c879e000001644944415478da9dd4416edb400c05d027c640bc08502fb3ab6f12e726b9897d341da137a88fa0a510a8fa5d8c6cc5699b041d40c07cf17fce901c92ff5d4ff3babf4f86d5905c4d5d92f42babf10a8ff0b08017b85bbe46ef7a45d79487559f0c14db66d952ec1ad850ec71a2a88b72f193647e4a725217cf1c94ba80bdb2c17cc66efd0f753993adb2c33460a3ec57d23bcd01e388eed642920cf74972bad574304c7078e7ed2d2838cfb0ff80b6813eb0fb37ad25976392e196b65df7db822c35fae05098397f8136317c8136327e421b313061fcc4db0d3833434dab61c941d7afb4bef6819ae1e111ce8db6dbaccfdd318e495f819313fa5a1ef84be31d33df27c353d25c3fb656507af614cd32f7744df43dbf92e467267ccbb246d5f2d272f42eb86b4083726dcab3920be8dd5d1bccb3baf49f504b0599a9a54e4c94cba923c56b033f96ab2f9edd5d9bf7d9124492e96ff3e075d1ff39436ea7cbcddcf97cfd065fd4a57f02ab8c0a0000000049454e44ae426082');
INSERT INTO organisation.membership_roles VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', '00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000001');
INSERT INTO organisation.membership_roles VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', '01a2b5fe-f454-75b4-b4ce-43e105bba137', '00000000-0000-0000-0000-000000000001');
INSERT INTO organisation.membership_roles VALUES ('0ef1f3fc-7c87-4eea-8403-b8976624dfb0', '01a2b5fe-f454-75b4-b4ce-43e105bba137', '00000000-0000-0000-0000-000000000002');
INSERT INTO organisation.membership_roles VALUES ('c5598f34-b866-460c-85b4-316c8025aaff', '01a2b5fe-f481-720c-9980-7da4574c9607', '01a2b5fe-f49a-75d5-b597-bfd005b8f9b6');
INSERT INTO organisation.membership_roles VALUES ('bf24c7b0-3b3e-49b9-b0ca-5328877d55be', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '00000000-0000-0000-0000-000000000004');
INSERT INTO organisation.memberships VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', '00000000-0000-0000-0000-000000000000', '01a2b5fe-f01f-7385-b6ec-64c03b5f083d', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-27 05:35:13.423215+00');
INSERT INTO organisation.memberships VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', '01a2b5fe-f454-75b4-b4ce-43e105bba137', '01a2b5fe-f45e-7174-8d4b-0d87a1be76cd', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-27 05:35:14.505544+00');
INSERT INTO organisation.memberships VALUES ('0ef1f3fc-7c87-4eea-8403-b8976624dfb0', '01a2b5fe-f454-75b4-b4ce-43e105bba137', '01a2b5fe-f624-755d-8615-3e30195bfadf', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-27 05:35:14.955473+00');
INSERT INTO organisation.memberships VALUES ('c5598f34-b866-460c-85b4-316c8025aaff', '01a2b5fe-f481-720c-9980-7da4574c9607', '01a2b5fe-f7ed-720f-bb0f-a3dd5b347c67', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-27 05:35:15.408628+00');
INSERT INTO organisation.memberships VALUES ('bf24c7b0-3b3e-49b9-b0ca-5328877d55be', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '01a2b5fe-fbae-7741-b65a-f8d00fe5b130', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-27 05:35:16.384632+00');
INSERT INTO organisation.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The tree, with the platform at its top.' || chr(10) || 'CREATE TABLE organisations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    parent_id uuid REFERENCES organisations (id),' || chr(10) || '    depth integer NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    -- Its identifier in another system. It may be empty.' || chr(10) || '    external_id varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    archived_by uuid,' || chr(10) || '    allowed_domains text NOT NULL DEFAULT '''',' || chr(10) || '    approval_required boolean NOT NULL DEFAULT false,' || chr(10) || '    default_role varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The children of a node, page by page: by age and by name.' || chr(10) || 'CREATE INDEX organisations_parent ON organisations (parent_id, id);' || chr(10) || 'CREATE INDEX organisations_name ON organisations (parent_id, search_name, id);' || chr(10) || '-- Across the tree.' || chr(10) || 'CREATE INDEX organisations_by_name ON organisations (search_name, id);' || chr(10) || 'CREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)' || chr(10) || '    WHERE external_id <> '''';' || chr(10) || '' || chr(10) || 'CREATE TABLE organisation_ancestors (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    ancestor_id uuid NOT NULL,' || chr(10) || '    distance integer NOT NULL,' || chr(10) || '    PRIMARY KEY (organisation_id, ancestor_id)' || chr(10) || ');' || chr(10) || '-- The subtree of a node.' || chr(10) || 'CREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);' || chr(10) || '' || chr(10) || '-- The words of their names and external identifiers, to search by.' || chr(10) || 'CREATE TABLE organisation_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);' || chr(10) || '' || chr(10) || '-- What the identity service owns, copied so that a list of members is one query.' || chr(10) || 'CREATE TABLE people (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    search_email bytea NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.' || chr(10) || '    as_of timestamptz NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.' || chr(10) || '    suspension_as_of timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX people_email ON people (email);' || chr(10) || 'CREATE INDEX people_search_email ON people (search_email);' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE person_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX person_words_user ON person_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE roles (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    is_application_role boolean NOT NULL,' || chr(10) || '    key varchar(64) NOT NULL,' || chr(10) || '    folded_key varchar(64) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    permissions bigint NOT NULL,' || chr(10) || '    -- Permissions that an application has defined for its own role, separated by spaces.' || chr(10) || '    application_permissions text NOT NULL DEFAULT '''',' || chr(10) || '    invitable boolean NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);' || chr(10) || 'CREATE INDEX roles_owner ON roles (owner_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL DEFAULT ''active'',' || chr(10) || '    -- The account itself is suspended, at the identity service.' || chr(10) || '    is_account_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    is_service_account boolean NOT NULL DEFAULT false,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    next_change_at timestamptz,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL' || chr(10) || '    -- looked for one membership there, and read all that the subject has.' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- The members of an organisation, page by page: by age and by name.' || chr(10) || 'CREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);' || chr(10) || 'CREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);' || chr(10) || '-- The few who are suspended, and those whose time is not without bounds.' || chr(10) || 'CREATE INDEX memberships_suspended ON memberships (organisation_id, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE membership_roles (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- A role is not deleted while it is held.' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, role_id),' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '-- Who holds a role, at one organisation or at all.' || chr(10) || 'CREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    redirect_urls text NOT NULL,' || chr(10) || '    callback_hosts text NOT NULL,' || chr(10) || '    default_role_id uuid NOT NULL REFERENCES roles (id),' || chr(10) || '    assign_on_invite boolean NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    -- How the application signs people in with OpenID Connect.' || chr(10) || '    is_public boolean NOT NULL,' || chr(10) || '    is_open boolean NOT NULL,' || chr(10) || '    is_organisation_needed boolean NOT NULL,' || chr(10) || '    logout_urls text NOT NULL,' || chr(10) || '    initiate_login_url text NOT NULL,' || chr(10) || '    backchannel_logout_url text NOT NULL,' || chr(10) || '    id_token_algorithm varchar(8) NOT NULL,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_expires_at timestamptz,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX applications_organisation ON applications (organisation_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE application_access (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),' || chr(10) || '    -- Whoever leaves an organisation leaves its applications.' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_access_users' || chr(10) || '    ON application_access (application_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX application_access_role ON application_access (role_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    first_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    last_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    institution varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    membership_valid_from timestamptz,' || chr(10) || '    membership_expires_at timestamptz,' || chr(10) || '    personal_message text NOT NULL DEFAULT '''',' || chr(10) || '    source_id varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    callback_url text NOT NULL DEFAULT '''',' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    invitee_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    -- How its newest mail fares.' || chr(10) || '    delivery_state varchar(16),' || chr(10) || '    delivery_reason varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    delivery_changed_at timestamptz,' || chr(10) || '    delivery_version integer NOT NULL DEFAULT 0,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    remind_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    deleted_at timestamptz' || chr(10) || ');' || chr(10) || '-- At most one pending invitation for an organisation and address.' || chr(10) || 'CREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';' || chr(10) || '-- Each list begins where what it looks for lies, instead of reading past what others have.' || chr(10) || 'CREATE INDEX invitations_organisation ON invitations (organisation_id, id);' || chr(10) || 'CREATE INDEX invitations_email ON invitations (organisation_id, email, id);' || chr(10) || 'CREATE INDEX invitations_inviter ON invitations (inviter_id, id);' || chr(10) || 'CREATE INDEX invitations_invitee ON invitations (invitee_id, id);' || chr(10) || 'CREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';' || chr(10) || '-- The rarer comes first: in a subtree, too, what has a source is found by it.' || chr(10) || 'CREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';' || chr(10) || 'CREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || '-- Those for which nobody was reached are few, and looked for.' || chr(10) || 'CREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)' || chr(10) || '    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';' || chr(10) || '' || chr(10) || '-- The words of the invitee''s name, and the whole address.' || chr(10) || 'CREATE TABLE invitation_words (' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (organisation_id, word, invitation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);' || chr(10) || '' || chr(10) || '-- Files with people to invite. They are deleted after 30 days.' || chr(10) || 'CREATE TABLE invitation_imports (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    file_name varchar(200) NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    stop_reason varchar(64) NOT NULL,' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    ignored_columns text NOT NULL,' || chr(10) || '    unchecked_rows integer NOT NULL,' || chr(10) || '    invitable_rows integer NOT NULL,' || chr(10) || '    invited_rows integer NOT NULL,' || chr(10) || '    existing_rows integer NOT NULL,' || chr(10) || '    differing_rows integer NOT NULL,' || chr(10) || '    refused_rows integer NOT NULL,' || chr(10) || '    -- The number of batches that were begun, and when the next one is due.' || chr(10) || '    batches integer NOT NULL,' || chr(10) || '    next_batch_at timestamptz,' || chr(10) || '    paused_until timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);' || chr(10) || 'CREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;' || chr(10) || 'CREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitation_import_rows (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,' || chr(10) || '    line integer NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    -- The invitation that the row describes, as a protobuf message.' || chr(10) || '    content bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    reason varchar(64) NOT NULL,' || chr(10) || '    wrong_column varchar(32) NOT NULL,' || chr(10) || '    message text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);' || chr(10) || 'CREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE access_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    requester_id uuid NOT NULL,' || chr(10) || '    -- Who asked for it, if it was not the requester.' || chr(10) || '    proposed_by uuid,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    target varchar(128) NOT NULL,' || chr(10) || '    reason text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    overdue boolean NOT NULL,' || chr(10) || '    no_approvers boolean NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    decision_reason text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    remind_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    next_change_at timestamptz' || chr(10) || ');' || chr(10) || '-- Nobody asks twice for the same at the same time.' || chr(10) || 'CREATE UNIQUE INDEX access_requests_one_pending' || chr(10) || '    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);' || chr(10) || 'CREATE INDEX access_requests_pending ON access_requests (organisation_id, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_requester ON access_requests (requester_id, id);' || chr(10) || 'CREATE INDEX access_requests_application ON access_requests (application_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The history. It refers to nothing, so that it outlives what it tells of.' || chr(10) || 'CREATE TABLE audit_records (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    actor_id uuid,' || chr(10) || '    actor_kind varchar(16) NOT NULL,' || chr(10) || '    on_behalf_of uuid,' || chr(10) || '    action varchar(64) NOT NULL,' || chr(10) || '    refusal varchar(64) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    target_kind varchar(32) NOT NULL,' || chr(10) || '    target_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    details text NOT NULL,' || chr(10) || '    previous_hash bytea,' || chr(10) || '    hash bytea' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);' || chr(10) || 'CREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;' || chr(10) || 'CREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);' || chr(10) || 'CREATE INDEX audit_records_actor ON audit_records (actor_id, id);' || chr(10) || 'CREATE INDEX audit_records_target ON audit_records (target_id, id);' || chr(10) || 'CREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);' || chr(10) || 'CREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)' || chr(10) || '    WHERE access_request_id IS NOT NULL;' || chr(10) || 'CREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';' || chr(10) || '' || chr(10) || '-- The head of the history''s chain of hashes: one row.' || chr(10) || 'CREATE TABLE audit_chain (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint NOT NULL,' || chr(10) || '    hash bytea NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO organisation.organisation_ancestors VALUES ('00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000000', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '01a2b5fe-f481-720c-9980-7da4574c9607', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef', 0);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2b5fe-f454-75b4-b4ce-43e105bba137');
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2b5fe-f454-75b4-b4ce-43e105bba137');
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2b5fe-f481-720c-9980-7da4574c9607');
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2b5fe-f481-720c-9980-7da4574c9607');
INSERT INTO organisation.organisation_words VALUES ('\x6368696c64', '01a2b5fe-f481-720c-9980-7da4574c9607');
INSERT INTO organisation.organisation_words VALUES ('\x31', '01a2b5fe-f481-720c-9980-7da4574c9607');
INSERT INTO organisation.organisation_words VALUES ('\x6e6f727468', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef');
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2b5fe-fac1-7724-b4c0-180ebe54ffef');
INSERT INTO organisation.organisations VALUES ('00000000-0000-0000-0000-000000000000', NULL, 0, '00000000-0000-0000-0000-000000000000', 'Usher', '\x7573686572', '', NULL, '', false, '', 'inherit', 1, '2026-12-27 05:35:12.843597+00', '2026-12-27 05:35:12.843597+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false);
INSERT INTO organisation.organisations VALUES ('01a2b5fe-f454-75b4-b4ce-43e105bba137', '00000000-0000-0000-0000-000000000000', 1, '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'ABC Holdings', '\x61626320686f6c64696e6773', '', NULL, '', false, '', 'inherit', 1, '2026-12-27 05:35:14.505544+00', '2026-12-27 05:35:14.505544+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false);
INSERT INTO organisation.organisations VALUES ('01a2b5fe-f481-720c-9980-7da4574c9607', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 2, '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'ABC Holdings - Child 1', '\x61626320686f6c64696e6773202d206368696c642031', '', NULL, '', false, '', 'inherit', 1, '2026-12-27 05:35:14.551509+00', '2026-12-27 05:35:14.551509+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false);
INSERT INTO organisation.organisations VALUES ('01a2b5fe-fac1-7724-b4c0-180ebe54ffef', '01a2b5fe-f454-75b4-b4ce-43e105bba137', 2, '01a2b5fe-f454-75b4-b4ce-43e105bba137', 'North School', '\x6e6f727468207363686f6f6c', '', NULL, '', false, '', 'inherit', 3, '2026-12-27 05:35:16.156297+00', '2026-12-27 05:35:16.768043+00', '', '', '#0b5d4b', 'Asia/Tokyo', '01a2b5fe-fd26-7036-9f3e-c8016cf61364', 0, 3, true, 0, false, 2, true);
INSERT INTO organisation.outbox VALUES ('01a2b5fe-ff6f-71ec-a50c-73a2cf98b082', 'organisation.invitation.created.v1', '01a2b5fe-ff6a-70ad-be65-f4f1eae4bfd6', '\x0a2430316132623566652d666636612d373061642d626536352d663466316561653462666436122430316132623566652d663438312d373230632d393938302d3764613435373463393630371801', '00-3b645b3beb7afab22ed34f2d7941ecea-e85964d93e5a9213-01', '2026-12-27 05:35:17.359882+00', '2026-12-27 05:40:17.417472+00', 1, NULL, true, NULL, NULL, 'the mail server is away or asks to try again', 30);
INSERT INTO organisation.outbox VALUES ('01a2b5ff-03f8-73c8-89f1-546eb07d0ff0', 'organisation.invitation.created.v1', '01a2b5ff-03ee-71db-bf36-155d5e94c12d', '\x0a2430316132623566662d303365652d373164622d626633362d313535643565393463313264122430316132623566652d663438312d373230632d393938302d3764613435373463393630371801', '00-227464759a96ff9e582fe7acd2228d12-4e9b203a30a008ff-01', '2026-12-27 05:35:18.520035+00', '2026-12-27 05:35:18.520035+00', 0, NULL, true, NULL, NULL, '', 31);
INSERT INTO organisation.people VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'owner@example.com', '\x6f776e6572406578616d706c652e636f6d', 'Platform owner', '2026-12-27 05:35:13.423215+00', false, NULL);
INSERT INTO organisation.people VALUES ('0ef1f3fc-7c87-4eea-8403-b8976624dfb0', 'dean@example.com', '\x6465616e406578616d706c652e636f6d', 'Ada Lovelace', '2026-12-27 05:35:14+00', false, NULL);
INSERT INTO organisation.people VALUES ('c5598f34-b866-460c-85b4-316c8025aaff', 'ada@example.com', '\x616461406578616d706c652e636f6d', 'Ada Lovelace', '2026-12-27 05:35:15+00', false, NULL);
INSERT INTO organisation.people VALUES ('bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'judy@example.com', '\x6a756479406578616d706c652e636f6d', 'Ada Lovelace', '2026-12-27 05:35:16+00', false, '2026-12-27 05:35:16.614936+00');
INSERT INTO organisation.people VALUES ('bf8e5909-5e2c-4e9b-8715-f8e903a43036', 'ken@staff.example', '\x6b656e4073746166662e6578616d706c65', 'Ken Thompson', '2026-12-27 05:35:16.962126+00', false, '2026-12-27 05:35:16.962126+00');
INSERT INTO organisation.person_words VALUES ('\x706c6174666f726d', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf');
INSERT INTO organisation.person_words VALUES ('\x6f776e6572', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf');
INSERT INTO organisation.person_words VALUES ('\x616461', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0');
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0');
INSERT INTO organisation.person_words VALUES ('\x616461', 'c5598f34-b866-460c-85b4-316c8025aaff');
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'c5598f34-b866-460c-85b4-316c8025aaff');
INSERT INTO organisation.person_words VALUES ('\x616461', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be');
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be');
INSERT INTO organisation.person_words VALUES ('\x6b656e', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036');
INSERT INTO organisation.person_words VALUES ('\x74686f6d70736f6e', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036');
INSERT INTO organisation.requests VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', '01890a5d-ac96-774b-bcce-b302099a8057', 'invitations.create', '\xd9782a7d68f0fd81a486584bc6bcf03380860f1d12df12bf281bc3ce956c5f83', '\x0af2010a2430316132623566662d303365652d373164622d626633362d313535643565393463313264122430316132623566652d663438312d373230632d393938302d3764613435373463393630371a116772616365406578616d706c652e636f6d2a077465616368657230013a02656e422430316132623566652d656562372d373632612d623733382d3533613834323366316364664a2466373266313232372d663939382d343637322d396562352d646661643563666233333330520c08968dcdd90610b0bdabf1015a0c0896c7c2d90610b0bdabf101620c0896c7c2d90610b0bdabf101c201027631c80101d00101e00101', '2026-12-27 05:35:18.506126+00');
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000000', false, 'owner', 'owner', 'owner', 0, '', false, 1, '2026-12-27 05:35:12.843597+00', '2026-12-27 05:35:12.843597+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000002', '00000000-0000-0000-0000-000000000000', false, 'admin', 'admin', 'admin', 0, '', false, 1, '2026-12-27 05:35:12.843597+00', '2026-12-27 05:35:12.843597+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000003', '00000000-0000-0000-0000-000000000000', false, 'approver', 'approver', 'approver', 0, '', false, 1, '2026-12-27 05:35:12.843597+00', '2026-12-27 05:35:12.843597+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000004', '00000000-0000-0000-0000-000000000000', false, 'user', 'user', 'user', 0, '', true, 1, '2026-12-27 05:35:12.843597+00', '2026-12-27 05:35:12.843597+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000005', '00000000-0000-0000-0000-000000000000', false, 'support', 'support', 'support', 0, '', false, 1, '2026-12-27 05:35:12.843597+00', '2026-12-27 05:35:12.843597+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2b5fe-f49a-75d5-b597-bfd005b8f9b6', '01a2b5fe-f454-75b4-b4ce-43e105bba137', false, 'teacher', 'teacher', 'teacher', 9, '', false, 1, '2026-12-27 05:35:14.58705+00', '2026-12-27 05:35:14.58705+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2b5fe-f8b6-7462-a85e-b27af467d6ec', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', true, 'clerk', 'clerk', 'clerk', 0, '', false, 1, '2026-12-27 05:35:15.633609+00', '2026-12-27 05:35:15.633609+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2b5fe-fdf4-7682-b69b-8cad93ba1559', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', true, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2026-12-27 05:35:16.980244+00', '2026-12-27 05:35:16.980244+00', NULL);
SELECT pg_catalog.setval('organisation.outbox_position_seq', 31, true);
ALTER TABLE ONLY organisation.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_pkey PRIMARY KEY (subject_id, organisation_id, application_id, role_id);
ALTER TABLE ONLY organisation.applications
    ADD CONSTRAINT applications_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY organisation.audit_chain
    ADD CONSTRAINT audit_chain_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.audit_records
    ADD CONSTRAINT audit_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.directories
    ADD CONSTRAINT directories_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.formats
    ADD CONSTRAINT formats_pkey PRIMARY KEY (format);
ALTER TABLE ONLY organisation.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY organisation.invitation_import_rows
    ADD CONSTRAINT invitation_import_rows_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.invitation_imports
    ADD CONSTRAINT invitation_imports_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.invitation_words
    ADD CONSTRAINT invitation_words_pkey PRIMARY KEY (organisation_id, word, invitation_id);
ALTER TABLE ONLY organisation.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.logos
    ADD CONSTRAINT logos_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_pkey PRIMARY KEY (subject_id, organisation_id, role_id);
ALTER TABLE ONLY organisation.memberships
    ADD CONSTRAINT memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.organisation_ancestors
    ADD CONSTRAINT organisation_ancestors_pkey PRIMARY KEY (organisation_id, ancestor_id);
ALTER TABLE ONLY organisation.organisation_words
    ADD CONSTRAINT organisation_words_pkey PRIMARY KEY (word, organisation_id);
ALTER TABLE ONLY organisation.organisations
    ADD CONSTRAINT organisations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY organisation.person_words
    ADD CONSTRAINT person_words_pkey PRIMARY KEY (word, user_id);
ALTER TABLE ONLY organisation.removals
    ADD CONSTRAINT removals_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY organisation.roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);
CREATE INDEX access_requests_application ON organisation.access_requests USING btree (application_id, id) WHERE (application_id IS NOT NULL);
CREATE INDEX access_requests_due ON organisation.access_requests USING btree (next_change_at) WHERE (next_change_at IS NOT NULL);
CREATE UNIQUE INDEX access_requests_one_pending ON organisation.access_requests USING btree (requester_id, organisation_id, target) WHERE ((state)::text = 'pending'::text);
CREATE INDEX access_requests_organisation ON organisation.access_requests USING btree (organisation_id, id);
CREATE INDEX access_requests_pending ON organisation.access_requests USING btree (organisation_id, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX access_requests_requester ON organisation.access_requests USING btree (requester_id, id);
CREATE INDEX application_access_role ON organisation.application_access USING btree (role_id);
CREATE INDEX application_access_users ON organisation.application_access USING btree (application_id, organisation_id, subject_id);
CREATE INDEX applications_organisation ON organisation.applications USING btree (organisation_id, id);
CREATE INDEX attempts_updated_at ON organisation.attempts USING btree (updated_at);
CREATE INDEX audit_records_access_request ON organisation.audit_records USING btree (access_request_id, id) WHERE (access_request_id IS NOT NULL);
CREATE INDEX audit_records_actor ON organisation.audit_records USING btree (actor_id, id);
CREATE UNIQUE INDEX audit_records_chain ON organisation.audit_records USING btree (sequence);
CREATE INDEX audit_records_invitation ON organisation.audit_records USING btree (invitation_id, id);
CREATE INDEX audit_records_organisation ON organisation.audit_records USING btree (organisation_id, id);
CREATE INDEX audit_records_refused ON organisation.audit_records USING btree (id) WHERE ((refusal)::text <> ''::text);
CREATE INDEX audit_records_target ON organisation.audit_records USING btree (target_id, id);
CREATE INDEX audit_records_waiting ON organisation.audit_records USING btree (id) WHERE (sequence IS NULL);
CREATE INDEX inbox_handled_at ON organisation.inbox USING btree (handled_at);
CREATE INDEX invitation_import_rows_file ON organisation.invitation_import_rows USING btree (import_id, id);
CREATE INDEX invitation_import_rows_state ON organisation.invitation_import_rows USING btree (import_id, state, id);
CREATE INDEX invitation_imports_due ON organisation.invitation_imports USING btree (next_batch_at) WHERE (next_batch_at IS NOT NULL);
CREATE INDEX invitation_imports_expiry ON organisation.invitation_imports USING btree (expires_at);
CREATE INDEX invitation_imports_organisation ON organisation.invitation_imports USING btree (organisation_id, id);
CREATE INDEX invitation_words_invitation ON organisation.invitation_words USING btree (invitation_id);
CREATE INDEX invitations_application ON organisation.invitations USING btree (application_id, organisation_id, id) WHERE (application_id IS NOT NULL);
CREATE INDEX invitations_email ON organisation.invitations USING btree (organisation_id, email, id);
CREATE INDEX invitations_expiry ON organisation.invitations USING btree (expires_at) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_invitee ON organisation.invitations USING btree (invitee_id, id);
CREATE INDEX invitations_inviter ON organisation.invitations USING btree (inviter_id, id);
CREATE INDEX invitations_name ON organisation.invitations USING btree (organisation_id, search_name, id) WHERE ((state)::text = 'pending'::text);
CREATE UNIQUE INDEX invitations_one_pending ON organisation.invitations USING btree (organisation_id, email) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_organisation ON organisation.invitations USING btree (organisation_id, id);
CREATE INDEX invitations_reminder ON organisation.invitations USING btree (remind_at) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_settled ON organisation.invitations USING btree (organisation_id, state, id) WHERE ((state)::text <> 'pending'::text);
CREATE INDEX invitations_source ON organisation.invitations USING btree (source_id, organisation_id, id) WHERE ((source_id)::text <> ''::text);
CREATE INDEX invitations_undelivered ON organisation.invitations USING btree (organisation_id, delivery_state, id) WHERE (((delivery_state)::text <> 'queued'::text) AND ((delivery_state)::text <> 'sent'::text));
CREATE INDEX invitations_unsent ON organisation.invitations USING btree (updated_at) WHERE (((state)::text = 'pending'::text) AND ((delivery_state)::text = 'queued'::text));
CREATE INDEX invitations_waiting ON organisation.invitations USING btree (organisation_id, id) WHERE ((state)::text = 'pending'::text);
CREATE INDEX membership_roles_holders ON organisation.membership_roles USING btree (role_id, organisation_id);
CREATE INDEX memberships_bounded ON organisation.memberships USING btree (organisation_id, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_bounded_name ON organisation.memberships USING btree (organisation_id, search_name, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_due ON organisation.memberships USING btree (next_change_at) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_name ON organisation.memberships USING btree (organisation_id, search_name, id);
CREATE UNIQUE INDEX memberships_organisation ON organisation.memberships USING btree (organisation_id, id);
CREATE INDEX memberships_suspended ON organisation.memberships USING btree (organisation_id, id) WHERE (((state)::text = 'suspended'::text) OR is_account_suspended);
CREATE INDEX memberships_suspended_name ON organisation.memberships USING btree (organisation_id, search_name, id) WHERE (((state)::text = 'suspended'::text) OR is_account_suspended);
CREATE INDEX organisation_ancestors_ancestor ON organisation.organisation_ancestors USING btree (ancestor_id, organisation_id);
CREATE INDEX organisation_words_organisation ON organisation.organisation_words USING btree (organisation_id);
CREATE INDEX organisations_by_name ON organisation.organisations USING btree (search_name, id);
CREATE UNIQUE INDEX organisations_external_id ON organisation.organisations USING btree (root_id, external_id) WHERE ((external_id)::text <> ''::text);
CREATE INDEX organisations_name ON organisation.organisations USING btree (parent_id, search_name, id);
CREATE INDEX organisations_parent ON organisation.organisations USING btree (parent_id, id);
CREATE INDEX outbox_ahead ON organisation.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON organisation.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON organisation.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX people_email ON organisation.people USING btree (email);
CREATE INDEX people_search_email ON organisation.people USING btree (search_email);
CREATE INDEX person_words_user ON organisation.person_words USING btree (user_id);
CREATE INDEX requests_created_at ON organisation.requests USING btree (created_at);
CREATE UNIQUE INDEX roles_key ON organisation.roles USING btree (owner_id, folded_key);
CREATE INDEX roles_owner ON organisation.roles USING btree (owner_id, id);
ALTER TABLE ONLY organisation.access_requests
    ADD CONSTRAINT access_requests_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_application_id_fkey FOREIGN KEY (application_id) REFERENCES organisation.applications(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_role_id_fkey FOREIGN KEY (role_id) REFERENCES organisation.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_subject_id_organisation_id_fkey FOREIGN KEY (subject_id, organisation_id) REFERENCES organisation.memberships(subject_id, organisation_id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.applications
    ADD CONSTRAINT applications_default_role_id_fkey FOREIGN KEY (default_role_id) REFERENCES organisation.roles(id);
ALTER TABLE ONLY organisation.applications
    ADD CONSTRAINT applications_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.invitation_import_rows
    ADD CONSTRAINT invitation_import_rows_import_id_fkey FOREIGN KEY (import_id) REFERENCES organisation.invitation_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitation_imports
    ADD CONSTRAINT invitation_imports_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.invitation_words
    ADD CONSTRAINT invitation_words_invitation_id_fkey FOREIGN KEY (invitation_id) REFERENCES organisation.invitations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitations
    ADD CONSTRAINT invitations_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES organisation.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_subject_id_organisation_id_fkey FOREIGN KEY (subject_id, organisation_id) REFERENCES organisation.memberships(subject_id, organisation_id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.memberships
    ADD CONSTRAINT memberships_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.organisation_ancestors
    ADD CONSTRAINT organisation_ancestors_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.organisation_words
    ADD CONSTRAINT organisation_words_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.organisations
    ADD CONSTRAINT organisations_parent_id_fkey FOREIGN KEY (parent_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.person_words
    ADD CONSTRAINT person_words_user_id_fkey FOREIGN KEY (user_id) REFERENCES organisation.people(user_id) ON DELETE CASCADE;
