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
    created_at timestamp with time zone NOT NULL,
    is_from_group boolean DEFAULT false NOT NULL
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
    access_url text DEFAULT ''::text NOT NULL,
    registration_closed_at timestamp with time zone,
    chosen_callback_secret bytea,
    subject_source text DEFAULT ''::text NOT NULL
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
    domains text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    mass_removal_at timestamp with time zone,
    mass_removal_people integer DEFAULT 0 NOT NULL
);
CREATE TABLE organisation.directory_groups (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    display_name text NOT NULL,
    folded_name text NOT NULL,
    external_id text NOT NULL,
    member_count integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.directory_losses (
    directory_id uuid NOT NULL,
    user_id uuid NOT NULL,
    lost_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.failed_callbacks (
    id uuid NOT NULL,
    application_id uuid NOT NULL,
    kind text NOT NULL,
    user_id uuid,
    invitation_id uuid,
    queue text NOT NULL,
    routing_key text NOT NULL,
    payload bytea NOT NULL,
    attempts integer NOT NULL,
    error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    failed_at timestamp with time zone NOT NULL,
    is_resent boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.feed_entries (
    sequence bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    kind character varying(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean NOT NULL,
    is_gone boolean NOT NULL,
    directory_id uuid
);
CREATE TABLE organisation.feed_queue (
    id bigint NOT NULL,
    kind character varying(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean DEFAULT false NOT NULL,
    directory_id uuid
);
ALTER TABLE organisation.feed_queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME organisation.feed_queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE organisation.formats (
    format integer NOT NULL,
    sql text NOT NULL,
    version text NOT NULL,
    oldest_reader integer NOT NULL
);
CREATE TABLE organisation.former_subjects (
    subject text NOT NULL,
    source text NOT NULL,
    user_id uuid NOT NULL,
    erased_at timestamp with time zone
);
CREATE TABLE organisation.group_mapping_changes (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    mapping_id uuid NOT NULL,
    "position" integer NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    mapping bytea NOT NULL,
    is_deletion boolean NOT NULL,
    resource_key text,
    losing integer NOT NULL
);
CREATE TABLE organisation.group_mappings (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    group_name text NOT NULL,
    folded_name text NOT NULL,
    group_id uuid,
    organisation_id uuid NOT NULL,
    roles text NOT NULL,
    version integer NOT NULL
);
CREATE TABLE organisation.group_members (
    group_id uuid NOT NULL,
    user_id uuid NOT NULL
);
CREATE TABLE organisation.group_queue (
    id bigint NOT NULL,
    directory_id uuid NOT NULL,
    user_id uuid NOT NULL,
    is_deactivation boolean DEFAULT false NOT NULL,
    was_active boolean DEFAULT false NOT NULL,
    queued_at timestamp with time zone NOT NULL
);
ALTER TABLE organisation.group_queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME organisation.group_queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE organisation.imported_memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    roles text NOT NULL
);
CREATE TABLE organisation.imported_roles (
    owner_id uuid NOT NULL,
    folded_key text NOT NULL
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
    organisation_name text DEFAULT ''::text NOT NULL,
    reserved_role text DEFAULT ''::text NOT NULL,
    reserved_for text DEFAULT ''::text NOT NULL,
    time_zone text DEFAULT ''::text NOT NULL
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
    unknown_languages text DEFAULT ''::text NOT NULL,
    notices bytea
);
CREATE TABLE organisation.invitation_words (
    organisation_id uuid NOT NULL,
    word bytea NOT NULL,
    invitation_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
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
    phone character varying(16) DEFAULT ''::character varying NOT NULL,
    mail_event_id uuid,
    mail_event_issue integer DEFAULT 0 NOT NULL,
    reconcile_at timestamp with time zone,
    last_name_key bytea DEFAULT '\x'::bytea NOT NULL
);
CREATE TABLE organisation.lapsed_memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    is_suspended boolean NOT NULL,
    application_roles text NOT NULL,
    ended_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.logos (
    id uuid NOT NULL,
    png bytea NOT NULL
);
CREATE TABLE organisation.mapped_applications (
    mapping_id uuid NOT NULL,
    application_id uuid NOT NULL,
    roles text NOT NULL
);
CREATE TABLE organisation.membership_roles (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    role_id uuid NOT NULL,
    is_from_group boolean DEFAULT false NOT NULL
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
    created_at timestamp with time zone NOT NULL,
    lacks_consent boolean DEFAULT false NOT NULL,
    last_name_key bytea DEFAULT '\x'::bytea NOT NULL,
    updated_at timestamp with time zone
);
CREATE TABLE organisation.migrations (
    sql text NOT NULL
);
CREATE TABLE organisation.onboardings (
    organisation_id uuid NOT NULL,
    account_id uuid NOT NULL,
    invitation_id uuid NOT NULL,
    has_had_owner boolean NOT NULL
);
CREATE TABLE organisation.organisation_ancestors (
    organisation_id uuid NOT NULL,
    ancestor_id uuid NOT NULL,
    distance integer NOT NULL
);
CREATE TABLE organisation.organisation_words (
    word bytea NOT NULL,
    organisation_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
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
    is_password_exception boolean DEFAULT false NOT NULL,
    minimum_factor integer DEFAULT 0 NOT NULL,
    minimum_phone integer DEFAULT 0 NOT NULL,
    minimum_passwords integer DEFAULT 0 NOT NULL,
    reply_to_inviter boolean DEFAULT false NOT NULL,
    delegates_external_ids boolean DEFAULT false NOT NULL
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
CREATE TABLE organisation.ownerless_roots (
    organisation_id uuid NOT NULL,
    directory_id uuid NOT NULL,
    since timestamp with time zone NOT NULL
);
CREATE TABLE organisation.people (
    user_id uuid NOT NULL,
    email character varying(254) NOT NULL,
    search_email bytea NOT NULL,
    display_name character varying(200) NOT NULL,
    as_of timestamp with time zone NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL,
    suspension_as_of timestamp with time zone,
    last_sign_in_on timestamp with time zone,
    observed_since timestamp with time zone,
    has_mfa boolean,
    sign_in_as_of timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    is_email_unverified boolean DEFAULT false NOT NULL,
    provisioned_by uuid,
    is_deactivated boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.person_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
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
    removed_at timestamp with time zone NOT NULL,
    lacks_consent boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.removed_applications (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    access_url text NOT NULL,
    secret_generation integer NOT NULL,
    chosen_callback_secret bytea,
    removed_at timestamp with time zone NOT NULL,
    subject_source text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.resource_keys (
    kind text NOT NULL,
    key text NOT NULL,
    resource_id uuid NOT NULL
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
CREATE TABLE organisation.webhook_endpoints (
    application_id uuid NOT NULL,
    queue text NOT NULL,
    root_id uuid NOT NULL,
    attempted_at timestamp with time zone NOT NULL,
    delivered_at timestamp with time zone,
    failing_since timestamp with time zone,
    error text NOT NULL
);
INSERT INTO organisation.access_requests VALUES ('01a2c559-c42b-71a8-8f54-a8c15e54e2d9', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', '0e67b297-c000-4c45-9ae4-44c816197d3a', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', false, false, NULL, '', '2026-12-30 05:08:44.19868+00', '2027-01-03 05:08:44.19868+00', '2027-01-04 05:08:44.19868+00', '2027-03-30 05:08:44.19868+00', NULL, '2027-01-03 05:08:44.19868+00');
INSERT INTO organisation.application_access VALUES ('0e67b297-c000-4c45-9ae4-44c816197d3a', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', '01a2c559-c466-765f-b788-58b5b9423b2f', '01a2c559-c466-765f-b788-58b62f0761e2', '2026-12-30 05:08:44.353035+00', false);
INSERT INTO organisation.application_access VALUES ('f501e7b7-f122-4107-8986-19003a105e03', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', '01a2c559-d0df-70f2-9a50-b8eae8fef109', '2026-12-30 05:08:49.112746+00', false);
INSERT INTO organisation.applications VALUES ('01a2c559-c466-765f-b788-58b5b9423b2f', '01a2c559-bf6e-71c2-a867-017b6166f863', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:43901', '01a2c559-c466-765f-b788-58b62f0761e2', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x297a843b5ef320c8ed8a59b4fb072a943cef695215578bc496766ece65385c4c', NULL, NULL, 2, '2026-12-30 05:08:44.255616+00', '2026-12-30 05:08:45.185072+00', true, false, false, NULL, false, false, '', NULL, NULL, '');
INSERT INTO organisation.applications VALUES ('01a2c559-d0c2-74a9-a104-d0acba0a09d5', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:44459', '01a2c559-d0c4-71c1-b0fe-6c3676a84d5d', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x0335df9653da621a5a707a7c1ecf3e018bda5cfa119fb11966f57b48e5892443', NULL, NULL, 2, '2026-12-30 05:08:47.420172+00', '2026-12-30 05:08:49.064534+00', true, false, false, NULL, false, false, 'http://127.0.0.1:44459/hook?x=1', NULL, '\x4c41eceea54fc388f696d05f6dd7f17d5cb79889200ba4b8053bc19a13cbb7da', 'old');
INSERT INTO organisation.attempts VALUES ('organisation.callbacks', '01a2c559-c909-70f5-83bb-4c553336c5b0', 1, true, 'the application answered 410: it does not want this callback', '2026-12-30 05:08:45.487693+00', '2026-12-30 05:08:45.487693+00');
INSERT INTO organisation.attempts VALUES ('organisation.access-callbacks', '01a2c559-d76a-7456-a938-67f6a07ec2dc', 1, true, 'the application answered 410: it does not want this callback', '2026-12-30 05:08:49.184668+00', '2026-12-30 05:08:49.184668+00');
INSERT INTO organisation.audit_chain VALUES (1, 52, '\xe541233ec9d72c0b85163a0381b38da5d03b44e53c7e92ed04a2ca7d93d02acb');
INSERT INTO organisation.audit_records VALUES ('01a2c559-bf7a-7142-b54c-7f9c6d654c14', 1, '2026-12-30 05:08:42.982578+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'organisations.create', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'organisation', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, NULL, '', '\x0000000000000000000000000000000000000000000000000000000000000000', '\xe6db8cadbac2e235ab0c4f1d18200fa92d90a9fda1c164f5f90e6b76a6b25801');
INSERT INTO organisation.audit_records VALUES ('01a2c559-bfa9-7559-b95d-d0bd5483df98', 2, '2026-12-30 05:08:43.033945+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'organisations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'organisation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, NULL, '', '\xe6db8cadbac2e235ab0c4f1d18200fa92d90a9fda1c164f5f90e6b76a6b25801', '\x5d0dfdc524af117b1ce13054dd94da2b7d0181894db582ca0711e1c12fe5897f');
INSERT INTO organisation.audit_records VALUES ('01a2c559-bfc9-756a-b55c-ac43e03dac0b', 3, '2026-12-30 05:08:43.066547+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'roles.create', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'role', '01a2c559-bfba-7497-b9c5-ab8bc6d27ac0', NULL, NULL, 'key=teacher' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x5d0dfdc524af117b1ce13054dd94da2b7d0181894db582ca0711e1c12fe5897f', '\xd7ed33b5a6972ad9eabe452ec174bd0e3596a073f884b5b39d36653d5ff77a49');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c00c-75c4-a4cf-05efa3ec88ae', 4, '2026-12-30 05:08:43.124828+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'invitation', '01a2c559-bffe-7602-99dd-73e0b94cb206', '01a2c559-bffe-7602-99dd-73e0b94cb206', NULL, 'roles=admin', '\xd7ed33b5a6972ad9eabe452ec174bd0e3596a073f884b5b39d36653d5ff77a49', '\xde60e775dc2ae4ee3c6c68dd009d343fb0c0cff2c9f224ce142c679ab2e81175');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c189-71b4-afbc-cb7168b088c7', 5, '2026-12-30 05:08:43.496136+00', '8485c6be-88e2-48fe-a086-47be6886afd7', 'person', NULL, 'invitations.accept', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'membership', '8485c6be-88e2-48fe-a086-47be6886afd7', '01a2c559-bffe-7602-99dd-73e0b94cb206', NULL, 'roles=admin', '\xde60e775dc2ae4ee3c6c68dd009d343fb0c0cff2c9f224ce142c679ab2e81175', '\x3f124ce9b46a969a91d5aa576f1ccd7477ebd36064155fbdbac65b856a0255b7');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c2ae-741e-8387-daa4b60ef4ef', 6, '2026-12-30 05:08:43.807434+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-c2a1-703b-bdf4-85e020606329', '01a2c559-c2a1-703b-bdf4-85e020606329', NULL, 'roles=teacher', '\x3f124ce9b46a969a91d5aa576f1ccd7477ebd36064155fbdbac65b856a0255b7', '\x74033349401997ccdf104c5d8b7a535e01fd8c6e8224f6bafe28e14423bb172a');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c3a6-72b1-84c9-194f90bc7fe3', 7, '2026-12-30 05:08:44.036784+00', '0e67b297-c000-4c45-9ae4-44c816197d3a', 'person', NULL, 'invitations.accept', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'membership', '0e67b297-c000-4c45-9ae4-44c816197d3a', '01a2c559-c2a1-703b-bdf4-85e020606329', NULL, 'roles=teacher', '\x74033349401997ccdf104c5d8b7a535e01fd8c6e8224f6bafe28e14423bb172a', '\xcf829adaee2f2133dd69d6494dea4cb1a62543d219eca93bc23b0801eb27f959');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c439-730b-a7ef-41450946dc7c', 8, '2026-12-30 05:08:44.19868+00', '0e67b297-c000-4c45-9ae4-44c816197d3a', 'person', NULL, 'access_requests.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'access_request', '01a2c559-c42b-71a8-8f54-a8c15e54e2d9', NULL, '01a2c559-c42b-71a8-8f54-a8c15e54e2d9', 'role:approver' || chr(10) || 'roles=approver', '\xcf829adaee2f2133dd69d6494dea4cb1a62543d219eca93bc23b0801eb27f959', '\x37b565ed9d3359b082da4ae62eabcdf6b577b5cafa55c1ac87f95905abee3d28');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c483-7235-8ee2-77ecea3f0245', 9, '2026-12-30 05:08:44.255616+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'applications.create', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'application', '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, NULL, '', '\x37b565ed9d3359b082da4ae62eabcdf6b577b5cafa55c1ac87f95905abee3d28', '\xaff5a6680fb4215fee571f579ad95dd83ee2f0407051338b438a471d11622684');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c4fe-7135-ae3b-3a8eb8d4554b', 10, '2026-12-30 05:08:44.353035+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'applications.grant_access', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'application_access', '0e67b297-c000-4c45-9ae4-44c816197d3a', NULL, NULL, 'application=01a2c559-c466-765f-b788-58b5b9423b2f' || chr(10) || 'roles=clerk', '\xaff5a6680fb4215fee571f579ad95dd83ee2f0407051338b438a471d11622684', '\x3a04974bd1428b14064c80102dd8f39a8a05c8bf2f05ae02b430929c23ead0fb');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c807-774f-87b0-b9aad3374d68', 11, '2026-12-30 05:08:45.185072+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'applications.update', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'application', '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, NULL, 'callback_hosts' || chr(10) || 'settings=callback_hosts', '\x3a04974bd1428b14064c80102dd8f39a8a05c8bf2f05ae02b430929c23ead0fb', '\x70fafd7240649de876e648a590a16144a8d3b5d59bd4487f862b8dafdfea7261');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c899-7378-9e0e-4a07748693f2', 12, '2026-12-30 05:08:45.32713+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', NULL, 'roles=user', '\x70fafd7240649de876e648a590a16144a8d3b5d59bd4487f862b8dafdfea7261', '\x17bca845014a790d6d3f62e1573d388791940e5fc3b23ce618da98bef13d6574');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c909-70f5-83bb-4c564bec873b', 13, '2026-12-30 05:08:45.429968+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.revoke', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', NULL, '', '\x17bca845014a790d6d3f62e1573d388791940e5fc3b23ce618da98bef13d6574', '\xf44f899ddf94e525aa0563d34d6dbb31491f9160af9465366ed66107f89df400');
INSERT INTO organisation.audit_records VALUES ('01a2c559-c9da-75cf-839f-9667dffc69b9', 14, '2026-12-30 05:08:45.64052+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'organisations.create', '', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'organisation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, NULL, '', '\xf44f899ddf94e525aa0563d34d6dbb31491f9160af9465366ed66107f89df400', '\x5f9b2505f4637deeb9488be56129eac1bdcd8b0c8a25be57ff8b174b9eb90013');
INSERT INTO organisation.audit_records VALUES ('01a2c559-ca07-74cd-970d-d6efe14cbddf', 15, '2026-12-30 05:08:45.693851+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'invitation', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', NULL, 'roles=user', '\x5f9b2505f4637deeb9488be56129eac1bdcd8b0c8a25be57ff8b174b9eb90013', '\x61d12b7990bd305f7293ffd6790a85820b397407b8bfafd16edc897b25476b0d');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cb1d-717c-b757-eb0c711bb9ed', 16, '2026-12-30 05:08:45.93712+00', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'person', NULL, 'invitations.accept', '', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'membership', 'b9429fce-c430-4a43-96a4-61fe514dd390', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', NULL, 'roles=user', '\x61d12b7990bd305f7293ffd6790a85820b397407b8bfafd16edc897b25476b0d', '\x3a351989091e26738798032fb4b3742dd2111fb15ad863ed89e08938ce9e19db');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cc77-771f-9a89-2ee92413057a', 17, '2026-12-30 05:08:46.277243+00', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'b9429fce-c430-4a43-96a4-61fe514dd390', NULL, NULL, 'field=factors', '\x3a351989091e26738798032fb4b3742dd2111fb15ad863ed89e08938ce9e19db', '\x21c18aa7acd0eeda4607276f3f12a172ee5a9412d7342f8f95b2cb38ea8bf2fb');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cd1b-771a-8bfe-e9c6b361220f', 18, '2026-12-30 05:08:46.468417+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'organisations.update', '', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'organisation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, NULL, 'appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor' || chr(10) || 'settings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone' || chr(10) || 'sign_in_factor_before=inherit' || chr(10) || 'sign_in_factor=strong' || chr(10) || 'password_accounts_before=inherit' || chr(10) || 'password_accounts=refused', '\x21c18aa7acd0eeda4607276f3f12a172ee5a9412d7342f8f95b2cb38ea8bf2fb', '\x7f5410c528979594bf81bfa913db31297e813f6171250245368cc0ef193c0a6a');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cd1f-7025-9226-502f53da139c', 19, '2026-12-30 05:08:46.432477+00', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'b9429fce-c430-4a43-96a4-61fe514dd390', NULL, NULL, 'field=factors', '\x7f5410c528979594bf81bfa913db31297e813f6171250245368cc0ef193c0a6a', '\xeaf0395fc4e3fe04ccdde84286437b0ce51004e36d9a04f9f700e9b6b719ddd9');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cd55-7375-a392-26f96afea99f', 20, '2026-12-30 05:08:46.528078+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'organisations.update', '', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'organisation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, NULL, 'logo', '\xeaf0395fc4e3fe04ccdde84286437b0ce51004e36d9a04f9f700e9b6b719ddd9', '\xdc648823e231a41ee3529138b95581ce276281f4c4398650c107ad295d27be4e');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cd83-773e-ade7-cd8cfdf653c6', 21, '2026-12-30 05:08:46.580539+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'directories.create', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2c559-cd66-71b0-a07a-6b69df12ad29', NULL, NULL, '', '\xdc648823e231a41ee3529138b95581ce276281f4c4398650c107ad295d27be4e', '\x2f4109386435753fae522381e2df993033ec0721b46c21e0d5fc49726e8fde73');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cdad-73b2-8714-d159b61a07ff', 22, '2026-12-30 05:08:46.628178+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-cda7-734c-aaeb-d4767637aa01', '01a2c559-cda7-734c-aaeb-d4767637aa01', NULL, 'roles=user', '\x2f4109386435753fae522381e2df993033ec0721b46c21e0d5fc49726e8fde73', '\xea5cddf951860b438d9169540cc07eb8c89778089fc8ed1827687ed9d2988960');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cede-73bf-96c7-8822103ab182', 23, '2026-12-30 05:08:46.933788+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'roles.create', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'role', '01a2c559-ced5-77f9-9d3d-f4170d8fc51a', NULL, NULL, 'key=auditor' || chr(10) || 'permissions=' || chr(10) || 'invitable=false', '\xea5cddf951860b438d9169540cc07eb8c89778089fc8ed1827687ed9d2988960', '\xe1a55fa517ef6c962756ea74e89fac9d5f88bc39958790c5778a3b2d69055031');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cee7-7220-b5d4-0df6d5a6f183', 24, '2026-12-30 05:08:46.919992+00', '5d35d406-9647-4c95-b227-1d8eb43d7909', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '5d35d406-9647-4c95-b227-1d8eb43d7909', NULL, NULL, 'field=directory_id', '\xe1a55fa517ef6c962756ea74e89fac9d5f88bc39958790c5778a3b2d69055031', '\x5e480411dc435fd3e756beb342a2910de74a2ec91c599312cb541247c49098df');
INSERT INTO organisation.audit_records VALUES ('01a2c559-cf27-7293-b323-b39c1a8eba1a', 25, '2026-12-30 05:08:47.001652+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-cf1f-7217-b0ed-3b638936abcf', '01a2c559-cf1f-7217-b0ed-3b638936abcf', NULL, 'roles=user' || chr(10) || 'application_roles=auditor', '\x5e480411dc435fd3e756beb342a2910de74a2ec91c599312cb541247c49098df', '\x81c7b77e608579c663a07c9a2fadd82be1cfd6e8072895a253f0a93c4e41ce49');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d060-7421-b2ef-00710ac7a637', 26, '2026-12-30 05:08:47.328166+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', '00000000-0000-0000-0000-000000000000', '', NULL, NULL, NULL, '', '\x81c7b77e608579c663a07c9a2fadd82be1cfd6e8072895a253f0a93c4e41ce49', '\xdfbc0d569cdf54d37400c883cd7bffe8fe8c7ee756aaabc5acd12973085c79a8');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d346-745d-9ff0-a2f21b85a2e0', 40, '2026-12-30 05:08:48.054944+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2c559-cd66-71b0-a07a-6b69df12ad29', NULL, NULL, 'field=scim_token', '\x3f2d79f06b585abe10beb20ed33ea253e1b491735258cc90fb3d6158acb25550', '\x978c0cc1efc4ec260655d7e42f3b125393b5fdfe89b9093a30684764a0582959');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d383-740e-bec4-4108b231214a', 41, '2026-12-30 05:08:48.086983+00', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', NULL, NULL, 'field=provisioned_by_id', '\x978c0cc1efc4ec260655d7e42f3b125393b5fdfe89b9093a30684764a0582959', '\xa2c4f03c68061291d44a182a2e5bfabbc57999eb651f2ada7bd393ea5c4a7bf2');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d3b5-73e1-9e14-dc43d23e0ad8', 42, '2026-12-30 05:08:48.139686+00', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '423dc422-331a-494f-8693-5b4f187bb5eb', NULL, NULL, 'field=provisioned_by_id', '\xa2c4f03c68061291d44a182a2e5bfabbc57999eb651f2ada7bd393ea5c4a7bf2', '\x22566d3eefb7438532bca28d178e27d4d724d2b7bec97118b7440cc6c044169a');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d07e-74a9-9c3d-3833af69a8fb', 27, '2026-12-30 05:08:47.346688+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2c559-cd66-71b0-a07a-6b69df12ad29', NULL, NULL, 'field=resource_key', '\xdfbc0d569cdf54d37400c883cd7bffe8fe8c7ee756aaabc5acd12973085c79a8', '\x9b2f29b36f1256b836044ad90de8364b77946f783ee32e662996609fec027d25');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d08b-7697-a285-61ec0c6acf56', 28, '2026-12-30 05:08:47.356107+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'organisations.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'organisation', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, NULL, '', '\x9b2f29b36f1256b836044ad90de8364b77946f783ee32e662996609fec027d25', '\x3e2ef3b27e35dfecf23484486cc72e84cb80825429ef775f1f64f4806bc0bcb7');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d0b2-7360-99e4-74a4893462cc', 29, '2026-12-30 05:08:47.399426+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'roles.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'role', '01a2c559-d0a7-7361-b5b0-1c81e749d67c', NULL, NULL, 'key=clerk' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x3e2ef3b27e35dfecf23484486cc72e84cb80825429ef775f1f64f4806bc0bcb7', '\x42559be7c251415f4a39b3c940dd36792b14c69b0e51e556722cb5caf92b5f81');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d0c9-7685-8b7a-d12387474ad0', 30, '2026-12-30 05:08:47.420172+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'applications.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'application', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', NULL, NULL, '', '\x42559be7c251415f4a39b3c940dd36792b14c69b0e51e556722cb5caf92b5f81', '\x199ebcf4eea2a924195ebc742b64099c786a0e10a980719ef3edc8842ed23dba');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d0e4-709b-bb1a-32058c6edde3', 31, '2026-12-30 05:08:47.455567+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'roles.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'role', '01a2c559-d0df-70f2-9a50-b8eae8fef109', NULL, NULL, 'key=editor' || chr(10) || 'permissions=pages.edit' || chr(10) || 'invitable=false', '\x199ebcf4eea2a924195ebc742b64099c786a0e10a980719ef3edc8842ed23dba', '\x600f2445af5fc1e14e060c75114de56ef7d277420bebc333154d9eb12acb1cd8');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d123-71a4-bac3-f227cedb4659', 32, '2026-12-30 05:08:47.510466+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2c559-d114-774e-88fe-ebcda56fd0d4', NULL, NULL, '', '\x600f2445af5fc1e14e060c75114de56ef7d277420bebc333154d9eb12acb1cd8', '\x468c7dea85fe06ab7931f5e58942c357af5ffca533ab333a187f0225b0faa933');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d141-736f-8064-49d46cccd016', 33, '2026-12-30 05:08:47.541907+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'members.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'membership', '01a2c559-d114-774e-88fe-ebcda56fd0d4', NULL, NULL, 'roles=clerk', '\x468c7dea85fe06ab7931f5e58942c357af5ffca533ab333a187f0225b0faa933', '\x619d3061848511a094d61ed060c07649629a35a5f44c5bcc52a99c2b19b704e2');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d171-77b5-9410-3c1a8242092c', 34, '2026-12-30 05:08:47.578758+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'group_mappings.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'group_mapping', '01a2c559-d160-7340-a36e-38142d5b2e40', NULL, NULL, 'group=Clerks' || chr(10) || 'roles=clerk' || chr(10) || 'gaining=0' || chr(10) || 'losing=0', '\x619d3061848511a094d61ed060c07649629a35a5f44c5bcc52a99c2b19b704e2', '\xf4c3d31c9421a1aa7f7bdf7f4aa654794c9c4cb81bbd48746b3d20fd9dca35e0');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d192-7702-bad8-b7533f2b3f46', 35, '2026-12-30 05:08:47.628451+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'invitation', '01a2c559-d18d-7180-a412-4b7ca5893fbe', '01a2c559-d18d-7180-a412-4b7ca5893fbe', NULL, 'roles=clerk', '\xf4c3d31c9421a1aa7f7bdf7f4aa654794c9c4cb81bbd48746b3d20fd9dca35e0', '\xcd16685c5bdc6461500bdf8b38e1d534ff88935f7610da993b5e0aa53a483d46');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d2b0-73f5-bf12-b719ddd1da9b', 36, '2026-12-30 05:08:47.870454+00', NULL, 'usher', NULL, 'members.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'membership', 'f501e7b7-f122-4107-8986-19003a105e03', NULL, NULL, 'roles=clerk', '\xcd16685c5bdc6461500bdf8b38e1d534ff88935f7610da993b5e0aa53a483d46', '\xf15e98dd802d58581ed47fadfea65ea4197f8bd8c676d5cd4b4234ecfa4e7d9b');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d2b0-73f5-bf12-b71ae82bdbaf', 37, '2026-12-30 05:08:47.870454+00', NULL, 'usher', NULL, 'members.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'membership', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', NULL, NULL, 'roles=clerk', '\xf15e98dd802d58581ed47fadfea65ea4197f8bd8c676d5cd4b4234ecfa4e7d9b', '\x9b7188dc4ae0104b065909ecc58865c117b62dcee4b531d361d026ae88a07fc7');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d2b0-73f5-bf12-b71b4c143f00', 38, '2026-12-30 05:08:47.870454+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', 'f501e7b7-f122-4107-8986-19003a105e03', NULL, NULL, 'source=old', '\x9b7188dc4ae0104b065909ecc58865c117b62dcee4b531d361d026ae88a07fc7', '\x73fd35873b36b429de58beb601928f66dbb6c5cfa0ffb5b804dac585423e01d7');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d2b0-73f5-bf12-b71cda5dc57d', 39, '2026-12-30 05:08:47.870454+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', NULL, NULL, 'source=old', '\x73fd35873b36b429de58beb601928f66dbb6c5cfa0ffb5b804dac585423e01d7', '\x3f2d79f06b585abe10beb20ed33ea253e1b491735258cc90fb3d6158acb25550');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d404-761d-a629-43c169afa416', 44, '2026-12-30 05:08:48.238419+00', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'service_account', NULL, 'groups.create', '', '00000000-0000-0000-0000-000000000000', 'group', '01a2c559-d401-70f2-ab13-7265acb7fbde', NULL, NULL, 'added=2' || chr(10) || 'removed=0', '\x7d1a1cced4dd8cb431d466508c328ac405abc9427a822a0a7e2cf04c95cf81ce', '\xfe5919d62bc2b93014653826e7a59047f14edadc8fc8da1c74a4c38356895d55');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d41e-724f-b335-a186a0300626', 45, '2026-12-30 05:08:48.266658+00', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'service_account', NULL, 'members.create', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'membership', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', NULL, NULL, 'roles=clerk', '\xfe5919d62bc2b93014653826e7a59047f14edadc8fc8da1c74a4c38356895d55', '\x041883a802e386e80c0d90ec22d5c3f8d7b6183e09588ca8b4c292f237c25d75');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d76a-7456-a938-67f7c56931c4', 47, '2026-12-30 05:08:49.112746+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'applications.grant_access', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'application_access', 'f501e7b7-f122-4107-8986-19003a105e03', NULL, NULL, 'application=01a2c559-d0c2-74a9-a104-d0acba0a09d5' || chr(10) || 'roles=editor', '\xeaa40f7fd05e1263498c4423469c0a167a9fa4b3e2fba97c801b1d072bc5c207', '\x89378b4983a9f0b2440ba389d69fc02fd43cf16f83f4141c62c2b82a811ed064');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d3dd-7272-ab08-8102a55808cd', 43, '2026-12-30 05:08:48.189655+00', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', '423dc422-331a-494f-8693-5b4f187bb5eb', NULL, NULL, '', '\x22566d3eefb7438532bca28d178e27d4d724d2b7bec97118b7440cc6c044169a', '\x7d1a1cced4dd8cb431d466508c328ac405abc9427a822a0a7e2cf04c95cf81ce');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d732-75dc-9e75-c81df889faf4', 46, '2026-12-30 05:08:49.064534+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'applications.update', '', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'application', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', NULL, NULL, 'callback_hosts access_url' || chr(10) || 'settings=callback_hosts access_url', '\x041883a802e386e80c0d90ec22d5c3f8d7b6183e09588ca8b4c292f237c25d75', '\xeaa40f7fd05e1263498c4423469c0a167a9fa4b3e2fba97c801b1d072bc5c207');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d7d0-70f1-a350-4047e4bc0384', 48, '2026-12-30 05:08:49.216262+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2c559-d7be-728f-991a-022cf9fbebd8', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', '\x89378b4983a9f0b2440ba389d69fc02fd43cf16f83f4141c62c2b82a811ed064', '\xc75f47e4c91f8f223c94ad8b75a756664c3aa121c87aad72644df6210b46797f');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d814-77dd-899d-bf62b92d07fb', 49, '2026-12-30 05:08:49.282663+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'templates.update', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'template', NULL, NULL, NULL, 'template=invitation-new-user' || chr(10) || 'language=en' || chr(10) || 'version=1', '\xc75f47e4c91f8f223c94ad8b75a756664c3aa121c87aad72644df6210b46797f', '\x91850164fcb6226f71f3d1ab4b2ad971dc1785c848340689f529fc6c66a6f4dc');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d85d-72f5-9b31-317af97111d4', 50, '2026-12-30 05:08:49.351766+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'senders.update', '', '01a2c559-bf6e-71c2-a867-017b6166f863', 'sender', NULL, NULL, NULL, 'version=1', '\x91850164fcb6226f71f3d1ab4b2ad971dc1785c848340689f529fc6c66a6f4dc', '\x71e4a691b44fba6f02a2dabbb7d890649751458baf4575c42371acd1eb2394fb');
INSERT INTO organisation.audit_records VALUES ('01a2c559-d890-7664-b0c8-04aaa67b9901', 51, '2026-12-30 05:08:49.418487+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-d88b-736d-b727-b2ae223374cc', '01a2c559-d88b-736d-b727-b2ae223374cc', NULL, 'roles=teacher', '\x71e4a691b44fba6f02a2dabbb7d890649751458baf4575c42371acd1eb2394fb', '\x74aead0a85cdc3c2f6f7aa67c7dcbc05d0d3719dac691a41f2c91a27c742e76b');
INSERT INTO organisation.audit_records VALUES ('01a2c559-da53-76ac-9684-47783b751dc3', 52, '2026-12-30 05:08:49.848477+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-da3a-7038-9464-1d088ae211ff', '01a2c559-da3a-7038-9464-1d088ae211ff', NULL, 'roles=teacher', '\x74aead0a85cdc3c2f6f7aa67c7dcbc05d0d3719dac691a41f2c91a27c742e76b', '\xe541233ec9d72c0b85163a0381b38da5d03b44e53c7e92ed04a2ca7d93d02acb');
INSERT INTO organisation.audit_records VALUES ('01a2c559-e200-76d7-a900-ad54195a5fc7', NULL, '2026-12-30 05:08:51.823831+00', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', NULL, 'invitations.create', '', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'invitation', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', NULL, 'roles=teacher', NULL, NULL);
INSERT INTO organisation.directories VALUES ('01a2c559-cd66-71b0-a07a-6b69df12ad29', 3, 'staff.example', 'Entra', NULL, 0);
INSERT INTO organisation.directory_groups VALUES ('01a2c559-d401-70f2-ab13-7265acb7fbde', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'Clerks', 'clerks', '', 2, '2026-12-30 05:08:48.238419+00', '2026-12-30 05:08:48.238419+00');
INSERT INTO organisation.directory_losses VALUES ('01a2c559-cd66-71b0-a07a-6b69df12ad29', '423dc422-331a-494f-8693-5b4f187bb5eb', '2026-12-30 05:08:48.22727+00');
INSERT INTO organisation.failed_callbacks VALUES ('01a2c559-c909-70f5-83bb-4c553336c5b0', '01a2c559-c466-765f-b788-58b5b9423b2f', 'invitation.revoked', NULL, '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', 'organisation.callbacks', 'organisation.invitation.callback.v1', '\x0a2430316132633535392d633839312d373236392d396262302d376532613365363865336234122430316132633535392d626661322d373631642d623162632d3236373234336639663063621a077265766f6b6564', 1, 'the application answered 410: it does not want this callback', '2026-12-30 05:08:45.44962+00', '2026-12-30 05:08:45.483703+00', false);
INSERT INTO organisation.failed_callbacks VALUES ('01a2c559-d76a-7456-a938-67f6a07ec2dc', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', 'access.changed', 'f501e7b7-f122-4107-8986-19003a105e03', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', '\x0a2430316132633535392d643063322d373461392d613130342d643061636261306130396435122466353031653762372d663132322d343130372d383938362d313930303361313035653033', 1, 'the application answered 410: it does not want this callback', '2026-12-30 05:08:49.130517+00', '2026-12-30 05:08:49.179481+00', false);
INSERT INTO organisation.feed_entries VALUES (1, '2026-12-30 05:08:42.8435+00', 'membership', '00000000-0000-0000-0000-000000000000', '01a2c559-b9a3-775a-b397-9dc56ef68b49', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (2, '2026-12-30 05:08:43.883541+00', 'organisation', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (3, '2026-12-30 05:08:43.883541+00', 'membership', '01a2c559-bf6e-71c2-a867-017b6166f863', '01a2c559-b9a3-775a-b397-9dc56ef68b49', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (4, '2026-12-30 05:08:43.883541+00', 'organisation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (5, '2026-12-30 05:08:43.883541+00', 'role', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, '01a2c559-bfba-7497-b9c5-ab8bc6d27ac0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (6, '2026-12-30 05:08:43.883541+00', 'invitation', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, '01a2c559-bffe-7602-99dd-73e0b94cb206', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (7, '2026-12-30 05:08:43.883541+00', 'membership', '01a2c559-bf6e-71c2-a867-017b6166f863', '8485c6be-88e2-48fe-a086-47be6886afd7', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (8, '2026-12-30 05:08:43.883541+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-c2a1-703b-bdf4-85e020606329', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (9, '2026-12-30 05:08:44.910212+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-c2a1-703b-bdf4-85e020606329', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (10, '2026-12-30 05:08:44.910212+00', 'membership', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', '0e67b297-c000-4c45-9ae4-44c816197d3a', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (11, '2026-12-30 05:08:44.910212+00', 'application', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (12, '2026-12-30 05:08:44.910212+00', 'role', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, '01a2c559-c466-765f-b788-58b62f0761e2', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (13, '2026-12-30 05:08:44.910212+00', 'application_access', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', '0e67b297-c000-4c45-9ae4-44c816197d3a', '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (14, '2026-12-30 05:08:45.932201+00', 'application', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (15, '2026-12-30 05:08:45.932201+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (16, '2026-12-30 05:08:45.932201+00', 'organisation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (17, '2026-12-30 05:08:45.932201+00', 'invitation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, '01a2c559-c9ff-7493-9c45-325ae9c1d70f', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (18, '2026-12-30 05:08:46.968025+00', 'invitation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, '01a2c559-c9ff-7493-9c45-325ae9c1d70f', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (19, '2026-12-30 05:08:46.968025+00', 'membership', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'b9429fce-c430-4a43-96a4-61fe514dd390', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (20, '2026-12-30 05:08:46.968025+00', 'organisation', '01a2c559-c9cc-73da-aab7-8b766a4626fa', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (21, '2026-12-30 05:08:46.968025+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-cda7-734c-aaeb-d4767637aa01', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (22, '2026-12-30 05:08:46.968025+00', 'role', '01a2c559-bf6e-71c2-a867-017b6166f863', NULL, '01a2c559-ced5-77f9-9d3d-f4170d8fc51a', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (23, '2026-12-30 05:08:47.995743+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-cf1f-7217-b0ed-3b638936abcf', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (24, '2026-12-30 05:08:47.995743+00', 'organisation', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (25, '2026-12-30 05:08:47.995743+00', 'membership', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-b9a3-775a-b397-9dc56ef68b49', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (26, '2026-12-30 05:08:47.995743+00', 'role', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, '01a2c559-d0a7-7361-b5b0-1c81e749d67c', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (27, '2026-12-30 05:08:47.995743+00', 'application', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, '01a2c559-d0c2-74a9-a104-d0acba0a09d5', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (28, '2026-12-30 05:08:47.995743+00', 'role', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, '01a2c559-d0c4-71c1-b0fe-6c3676a84d5d', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (29, '2026-12-30 05:08:47.995743+00', 'role', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, '01a2c559-d0df-70f2-9a50-b8eae8fef109', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (30, '2026-12-30 05:08:47.995743+00', 'membership', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d114-774e-88fe-ebcda56fd0d4', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (31, '2026-12-30 05:08:47.995743+00', 'invitation', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, '01a2c559-d18d-7180-a412-4b7ca5893fbe', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (32, '2026-12-30 05:08:47.995743+00', 'membership', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'f501e7b7-f122-4107-8986-19003a105e03', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (33, '2026-12-30 05:08:47.995743+00', 'membership', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (34, '2026-12-30 05:08:49.005935+00', 'membership', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', NULL, NULL, false, false, '01a2c559-cd66-71b0-a07a-6b69df12ad29');
INSERT INTO organisation.feed_entries VALUES (35, '2026-12-30 05:08:50.685384+00', 'application', '01a2c559-d07e-74a9-9c3d-3834f79b7160', NULL, '01a2c559-d0c2-74a9-a104-d0acba0a09d5', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (36, '2026-12-30 05:08:50.685384+00', 'application_access', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'f501e7b7-f122-4107-8986-19003a105e03', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (37, '2026-12-30 05:08:50.685384+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-d88b-736d-b727-b2ae223374cc', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (38, '2026-12-30 05:08:50.685384+00', 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-da3a-7038-9464-1d088ae211ff', NULL, false, false, NULL);
INSERT INTO organisation.feed_queue OVERRIDING SYSTEM VALUE VALUES (50, 'invitation', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', NULL, '01a2c559-e1f4-703e-bc2e-1b8cead231ff', NULL, false, NULL);
INSERT INTO organisation.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- True if the organisations below can see and use the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN api_application_id uuid;' || chr(10) || '' || chr(10) || '-- True if everybody can create an account on the sign-in page of the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The keys of the roles in its application that an invitation offers.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The fields that invitations must have, and the text for links that do not work.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if the organisations below can give this role of an application. Null means: only while it is the default' || chr(10) || '-- role.' || chr(10) || 'ALTER TABLE roles ADD COLUMN given_below boolean;' || chr(10) || '' || chr(10) || '-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second' || chr(10) || '-- for a million invitations.' || chr(10) || 'CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';' || chr(10) || '' || chr(10) || '-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first' || chr(10) || '-- unknown languages.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The keys of the roles that a checked row gives, and true if a person must confirm them.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The name of the row''s organisation. Empty for the organisation of the import.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN logo_id uuid;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- Each new logo has a new identifier, so that browsers can keep it.' || chr(10) || 'CREATE TABLE logos (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    png bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.' || chr(10) || 'CREATE TABLE removals (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    is_service_account boolean NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    joined_at timestamptz NOT NULL,' || chr(10) || '    removed_by uuid NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- E.164; empty if the inviter has named none.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The rule for password accounts, as a level like those for sign-in.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- True if people of a directory can create an account. It is false while everybody can.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    domains text NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The URL that is called when the access of people has changed; empty for none.' || chr(10) || 'ALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';' || chr(10) || '', '0.3.0+8089864', 1);
INSERT INTO organisation.formats VALUES (3, '-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,' || chr(10) || '-- until the indexes at the end are built: about three seconds for a million members.' || chr(10) || '' || chr(10) || '-- True if the person was added without being asked, by a caller who managed none of their organisations.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.' || chr(10) || 'ALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;' || chr(10) || '' || chr(10) || '-- Removed applications, until their last access callback is delivered or dead-lettered.' || chr(10) || 'CREATE TABLE removed_applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    access_url text NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    chosen_callback_secret bytea,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_id uuid;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;' || chr(10) || '' || chr(10) || '-- The names of a role that refuses a row, and of the organisation that alone can grant it.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The notices about an imported file, and the time zone in which the days of a row were read.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN notices bytea;' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if replies to invitation emails go to the inviter.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer' || chr(10) || '-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.' || chr(10) || 'ALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN observed_since timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN has_mfa boolean;' || chr(10) || 'ALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);' || chr(10) || '' || chr(10) || '-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.' || chr(10) || 'CREATE TABLE webhook_endpoints (' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    delivered_at timestamptz,' || chr(10) || '    failing_since timestamptz,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    PRIMARY KEY (application_id, queue)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || 'ALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they' || chr(10) || '-- erase.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);' || chr(10) || 'CREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || 'ALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || '' || chr(10) || '-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.' || chr(10) || 'CREATE TABLE failed_callbacks (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    user_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    failed_at timestamptz NOT NULL,' || chr(10) || '    is_resent boolean NOT NULL DEFAULT false' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);' || chr(10) || 'CREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);' || chr(10) || '' || chr(10) || '-- The time of a membership''s last change. Null until this release has changed it.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN updated_at timestamptz;' || chr(10) || '' || chr(10) || '-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.' || chr(10) || 'CREATE TABLE feed_entries (' || chr(10) || '    sequence bigint NOT NULL PRIMARY KEY,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL,' || chr(10) || '    is_gone boolean NOT NULL,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True if creators of sub-organisations may give them their first external identifier.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';' || chr(10) || '' || chr(10) || '-- The roots that service accounts have created for customers, each with the invitation of its first owner.' || chr(10) || 'CREATE TABLE onboardings (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),' || chr(10) || '    account_id uuid NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    has_had_owner boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- A chosen webhook signing secret, encrypted with the first derived one.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;' || chr(10) || '' || chr(10) || '-- True for an imported person who has not confirmed their address.' || chr(10) || 'ALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The `sub` that imported people had in other systems, and the system whose values an application gets.' || chr(10) || 'CREATE TABLE former_subjects (' || chr(10) || '    subject text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    erased_at timestamptz,' || chr(10) || '    PRIMARY KEY (subject, source)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);' || chr(10) || 'CREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;' || chr(10) || 'ALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || '-- What imports have granted and defined, so that a second run does not bring back what was removed since.' || chr(10) || 'CREATE TABLE imported_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE imported_roles (' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    folded_key text NOT NULL,' || chr(10) || '    PRIMARY KEY (owner_id, folded_key)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.' || chr(10) || 'ALTER TABLE people ADD COLUMN provisioned_by uuid;' || chr(10) || 'ALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || 'ALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_groups (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    external_id text NOT NULL,' || chr(10) || '    member_count integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);' || chr(10) || 'CREATE TABLE group_members (' || chr(10) || '    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, group_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_members_of_group ON group_members (group_id, user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE group_mappings (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    group_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    version integer NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);' || chr(10) || 'CREATE INDEX group_mappings_of_group ON group_mappings (group_id);' || chr(10) || 'CREATE TABLE mapped_applications (' || chr(10) || '    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (mapping_id, application_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE group_mapping_changes (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    mapping_id uuid NOT NULL,' || chr(10) || '    position integer NOT NULL,' || chr(10) || '    changed_at timestamptz NOT NULL,' || chr(10) || '    mapping bytea NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    resource_key text,' || chr(10) || '    losing integer NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a membership had besides the roles of groups, until a group brings it back.' || chr(10) || 'CREATE TABLE lapsed_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    ended_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE directory_losses (' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    lost_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (directory_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE ownerless_roots (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The changes that wait for their place in the change feed.' || chr(10) || 'CREATE TABLE feed_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL DEFAULT false,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The people whose roles are still to follow their groups.' || chr(10) || 'CREATE TABLE group_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    is_deactivation boolean NOT NULL DEFAULT false,' || chr(10) || '    was_active boolean NOT NULL DEFAULT false,' || chr(10) || '    queued_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);' || chr(10) || 'CREATE INDEX group_queue_of_user ON group_queue (user_id);' || chr(10) || '', '0.3.0+8089864', 3);
INSERT INTO organisation.former_subjects VALUES ('auth0|17', 'old', 'f501e7b7-f122-4107-8986-19003a105e03', NULL);
INSERT INTO organisation.former_subjects VALUES ('auth0|18', 'old', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', NULL);
INSERT INTO organisation.group_mappings VALUES ('01a2c559-d160-7340-a36e-38142d5b2e40', '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'Clerks', 'clerks', '01a2c559-d401-70f2-ab13-7265acb7fbde', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'clerk', 1);
INSERT INTO organisation.group_members VALUES ('01a2c559-d401-70f2-ab13-7265acb7fbde', '423dc422-331a-494f-8693-5b4f187bb5eb');
INSERT INTO organisation.group_members VALUES ('01a2c559-d401-70f2-ab13-7265acb7fbde', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea');
INSERT INTO organisation.imported_memberships VALUES ('f501e7b7-f122-4107-8986-19003a105e03', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'clerk');
INSERT INTO organisation.imported_memberships VALUES ('fa9f6e15-7b05-4740-9559-137c57f4dac9', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'clerk');
INSERT INTO organisation.inbox VALUES ('organisation.platform-owner', '01a2c559-b9ac-71f1-91a2-196740bd712e', '2026-12-30 05:08:42.021429+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-c080-718d-a217-1e07907ee3c7', '2026-12-30 05:08:43.290634+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-c2fc-745e-86b8-7569ce7b2431', '2026-12-30 05:08:43.919687+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-c8ed-7355-b3c6-3b23da557bf3', '2026-12-30 05:08:45.442606+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-ca56-7400-b5f2-cebd5670d5f7', '2026-12-30 05:08:45.79445+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2c559-cc45-72f1-8fd5-a2524b97a488', '2026-12-30 05:08:46.309426+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2c559-cce0-7475-846c-2a2b3cb1f436', '2026-12-30 05:08:46.461308+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-cd74-75e6-a873-348e015f90af', '2026-12-30 05:08:46.590156+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-ce5a-7006-9e87-c6765e65b397', '2026-12-30 05:08:46.830634+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2c559-cec7-74b2-bf0f-3cfa22314e67', '2026-12-30 05:08:46.937433+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-cf6b-73aa-a88a-989d847b1de0', '2026-12-30 05:08:47.097255+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-d072-7462-aca9-33a6b5e0f9cd', '2026-12-30 05:08:47.355157+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-d116-751b-b1dc-bd531d91041b', '2026-12-30 05:08:47.521585+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-d1e3-7708-b200-06fbfacf4026', '2026-12-30 05:08:47.722407+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-d336-705c-9a85-fb9be7dac6e2', '2026-12-30 05:08:48.063965+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2c559-d356-7652-9885-3f1a94597fdf', '2026-12-30 05:08:48.104195+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2c559-d38b-745d-a4ba-c1b87394c224', '2026-12-30 05:08:48.157339+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2c559-d3bd-734f-b8df-9b42839513ab', '2026-12-30 05:08:48.205579+00');
INSERT INTO organisation.inbox VALUES ('organisation.access-callbacks', '01a2c559-d732-75dc-9e75-c81cb31d93d9', '2026-12-30 05:08:49.098572+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-d7c0-7584-9c79-76318bbf6435', '2026-12-30 05:08:49.225518+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-d802-7474-a580-06187bd14c28', '2026-12-30 05:08:49.299076+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2c559-d847-77c8-b31c-796f27837e38', '2026-12-30 05:08:49.37234+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2c559-d8d8-717d-9506-369563f19a40', '2026-12-30 05:08:49.729463+00');
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '\x6465616e', '01a2c559-bffe-7602-99dd-73e0b94cb206', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '\x6578616d706c65', '01a2c559-bffe-7602-99dd-73e0b94cb206', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '\x636f6d', '01a2c559-bffe-7602-99dd-73e0b94cb206', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '\x6465616e406578616d706c652e636f6d', '01a2c559-bffe-7602-99dd-73e0b94cb206', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x616461', '01a2c559-c2a1-703b-bdf4-85e020606329', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-c2a1-703b-bdf4-85e020606329', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x636f6d', '01a2c559-c2a1-703b-bdf4-85e020606329', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x616461406578616d706c652e636f6d', '01a2c559-c2a1-703b-bdf4-85e020606329', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6865696469', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x636f6d', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6865696469406578616d706c652e636f6d', '01a2c559-c891-7269-9bb0-7e2a3e68e3b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '\x6a756479', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '\x6578616d706c65', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '\x636f6d', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '\x6a756479406578616d706c652e636f6d', '01a2c559-c9ff-7493-9c45-325ae9c1d70f', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6b656e', '01a2c559-cda7-734c-aaeb-d4767637aa01', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x7374616666', '01a2c559-cda7-734c-aaeb-d4767637aa01', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-cda7-734c-aaeb-d4767637aa01', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6b656e4073746166662e6578616d706c65', '01a2c559-cda7-734c-aaeb-d4767637aa01', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6c656e61', '01a2c559-cf1f-7217-b0ed-3b638936abcf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-cf1f-7217-b0ed-3b638936abcf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x636f6d', '01a2c559-cf1f-7217-b0ed-3b638936abcf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6c656e61406578616d706c652e636f6d', '01a2c559-cf1f-7217-b0ed-3b638936abcf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '\x72697461', '01a2c559-d18d-7180-a412-4b7ca5893fbe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '\x6578616d706c65', '01a2c559-d18d-7180-a412-4b7ca5893fbe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '\x636f6d', '01a2c559-d18d-7180-a412-4b7ca5893fbe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '\x72697461406578616d706c652e636f6d', '01a2c559-d18d-7180-a412-4b7ca5893fbe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x657665', '01a2c559-d88b-736d-b727-b2ae223374cc', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-d88b-736d-b727-b2ae223374cc', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x636f6d', '01a2c559-d88b-736d-b727-b2ae223374cc', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x657665406578616d706c652e636f6d', '01a2c559-d88b-736d-b727-b2ae223374cc', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6672616e6b', '01a2c559-da3a-7038-9464-1d088ae211ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-da3a-7038-9464-1d088ae211ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x636f6d', '01a2c559-da3a-7038-9464-1d088ae211ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6672616e6b406578616d706c652e636f6d', '01a2c559-da3a-7038-9464-1d088ae211ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6772616365', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6578616d706c65', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x636f6d', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', false);
INSERT INTO organisation.invitation_words VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '\x6772616365406578616d706c652e636f6d', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', false);
INSERT INTO organisation.invitations VALUES ('01a2c559-bffe-7602-99dd-73e0b94cb206', '01a2c559-bf6e-71c2-a867-017b6166f863', 'dean@example.com', '', '', '', '\x6465616e406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '8485c6be-88e2-48fe-a086-47be6886afd7', 'accepted', 1, NULL, 'sent', '', '2026-12-30 05:08:43.251143+00', 2, 2, '2026-12-31 05:08:43.124828+00', '2027-01-01 05:08:43.124828+00', '2026-12-30 05:08:43.124828+00', '2026-12-30 05:08:43.496136+00', NULL, '', '', '01a2c559-bffe-7602-99dd-73e11d44b5fe', 1, NULL, '\x6465616e406578616d706c652e636f6d006465616e406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-c2a1-703b-bdf4-85e020606329', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'ada@example.com', '', '', '', '\x616461406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '0e67b297-c000-4c45-9ae4-44c816197d3a', 'accepted', 1, NULL, 'sent', '', '2026-12-30 05:08:43.893415+00', 2, 2, '2026-12-31 05:08:43.807434+00', '2027-01-01 05:08:43.807434+00', '2026-12-30 05:08:43.807434+00', '2026-12-30 05:08:44.036784+00', NULL, '', '', '01a2c559-c2a1-703b-bdf4-85e1c8b7de33', 1, NULL, '\x616461406578616d706c652e636f6d00616461406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-c891-7269-9bb0-7e2a3e68e3b4', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'heidi@example.com', '', '', '', '\x6865696469406578616d706c652e636f6d', '', '', 'user', '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, NULL, '', '', 'http://127.0.0.1:43901/hook?x=1', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '6084a256-75e1-4ce7-89bd-f0432bca155b', 'revoked', 1, NULL, 'sent', '', '2026-12-30 05:08:45.414897+00', 2, 2, '2026-12-31 05:08:45.32713+00', '2027-01-01 05:08:45.32713+00', '2026-12-30 05:08:45.32713+00', '2026-12-30 05:08:45.429968+00', '2026-12-30 05:08:45.429968+00', '', '', '01a2c559-c891-7269-9bb0-7e2b0e0bb17e', 1, NULL, '\x6865696469406578616d706c652e636f6d006865696469406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-c9ff-7493-9c45-325ae9c1d70f', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 'judy@example.com', '', '', '', '\x6a756479406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'accepted', 1, NULL, 'sent', '', '2026-12-30 05:08:45.776415+00', 2, 2, '2026-12-31 05:08:45.693851+00', '2027-01-01 05:08:45.693851+00', '2026-12-30 05:08:45.693851+00', '2026-12-30 05:08:45.93712+00', NULL, '', '', '01a2c559-c9ff-7493-9c45-325b11dd7306', 1, NULL, '\x6a756479406578616d706c652e636f6d006a756479406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-cda7-734c-aaeb-d4767637aa01', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'ken@staff.example', '', '', '', '\x6b656e4073746166662e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '5d35d406-9647-4c95-b227-1d8eb43d7909', 'pending', 1, NULL, 'sent', '', '2026-12-30 05:08:46.802699+00', 2, 1, '2026-12-31 05:08:46.628178+00', '2027-01-01 05:08:46.628178+00', '2026-12-30 05:08:46.628178+00', '2026-12-30 05:08:46.628178+00', NULL, '', '', '01a2c559-cda7-734c-aaeb-d477975b57d2', 1, NULL, '\x6b656e4073746166662e6578616d706c65006b656e4073746166662e6578616d706c65');
INSERT INTO organisation.invitations VALUES ('01a2c559-cf1f-7217-b0ed-3b638936abcf', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'lena@example.com', '', '', '', '\x6c656e61406578616d706c652e636f6d', '', '', 'user', '01a2c559-c466-765f-b788-58b5b9423b2f', NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '693b77f1-adfa-464e-a49f-47e5bb494f39', 'pending', 1, NULL, 'sent', '', '2026-12-30 05:08:47.079453+00', 2, 1, '2026-12-31 05:08:47.001652+00', '2027-01-01 05:08:47.001652+00', '2026-12-30 05:08:47.001652+00', '2026-12-30 05:08:47.001652+00', NULL, 'auditor', '', '01a2c559-cf1f-7217-b0ed-3b642ac3a990', 1, NULL, '\x6c656e61406578616d706c652e636f6d006c656e61406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-d18d-7180-a412-4b7ca5893fbe', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'rita@example.com', '', '', '', '\x72697461406578616d706c652e636f6d', '', '', 'clerk', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '3a9d7458-cab9-485d-8ea6-c102fdb533ea', 'pending', 1, NULL, 'sent', '', '2026-12-30 05:08:47.708978+00', 2, 1, '2026-12-31 05:08:47.628451+00', '2027-01-01 05:08:47.628451+00', '2026-12-30 05:08:47.628451+00', '2026-12-30 05:08:47.628451+00', NULL, '', '', '01a2c559-d18d-7180-a412-4b7d1781fa5b', 1, NULL, '\x72697461406578616d706c652e636f6d0072697461406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-d88b-736d-b727-b2ae223374cc', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'eve@example.com', '', '', '', '\x657665406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', 'd9ffe76a-4a1d-4b87-977f-56be3092da80', 'pending', 1, NULL, 'sent', '', '2026-12-30 05:08:49.493748+00', 2, 1, '2026-12-31 05:08:49.418487+00', '2027-01-01 05:08:49.418487+00', '2026-12-30 05:08:49.418487+00', '2026-12-30 05:08:49.418487+00', NULL, '', '', '01a2c559-d88b-736d-b727-b2af8456628c', 1, NULL, '\x657665406578616d706c652e636f6d00657665406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-da3a-7038-9464-1d088ae211ff', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'frank@example.com', '', '', '', '\x6672616e6b406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', '3f07bd5d-aa63-4bc0-bad8-7e3b7598accd', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-31 05:08:49.848477+00', '2027-01-01 05:08:49.848477+00', '2026-12-30 05:08:49.848477+00', '2026-12-30 05:08:49.848477+00', NULL, '', '', '01a2c559-da3a-7038-9464-1d09b3c23173', 1, NULL, '\x6672616e6b406578616d706c652e636f6d006672616e6b406578616d706c652e636f6d');
INSERT INTO organisation.invitations VALUES ('01a2c559-e1f4-703e-bc2e-1b8cead231ff', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 'grace@example.com', '', '', '', '\x6772616365406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 'person', 'd83a161f-5c0c-4088-bee4-f8b5bec3840c', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-31 05:08:51.823831+00', '2027-01-01 05:08:51.823831+00', '2026-12-30 05:08:51.823831+00', '2026-12-30 05:08:51.823831+00', NULL, '', '', '01a2c559-e1f4-703e-bc2e-1b8d6f3e563d', 1, NULL, '\x6772616365406578616d706c652e636f6d006772616365406578616d706c652e636f6d');
INSERT INTO organisation.logos VALUES ('01a2c559-cd47-75a0-accf-0db5d9f5558f', '\x89504e470d0a1a0a0000000d4948445200000060000000600103000000d856e57b00000006504c5445ffffff0b5d4bb78c879e000001644944415478da9dd4416edb400c05d027c640bc08502fb3ab6f12e726b9897d341da137a88fa0a510a8fa5d8c6cc5699b041d40c07cf17fce901c92ff5d4ff3babf4f86d5905c4d5d92f42babf10a8ff0b08017b85bbe46ef7a45d79487559f0c14db66d952ec1ad850ec71a2a88b72f193647e4a725217cf1c94ba80bdb2c17cc66efd0f753993adb2c33460a3ec57d23bcd01e388eed642920cf74972bad574304c7078e7ed2d2838cfb0ff80b6813eb0fb37ad25976392e196b65df7db822c35fae05098397f8136317c8136327e421b313061fcc4db0d3833434dab61c941d7afb4bef6819ae1e111ce8db6dbaccfdd318e495f819313fa5a1ef84be31d33df27c353d25c3fb656507af614cd32f7744df43dbf92e467267ccbb246d5f2d272f42eb86b4083726dcab3920be8dd5d1bccb3baf49f504b0599a9a54e4c94cba923c56b033f96ab2f9edd5d9bf7d9124492e96ff3e075d1ff39436ea7cbcddcf97cfd065fd4a57f02ab8c0a0000000049454e44ae426082');
INSERT INTO organisation.membership_roles VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '01a2c559-bf6e-71c2-a867-017b6166f863', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('8485c6be-88e2-48fe-a086-47be6886afd7', '01a2c559-bf6e-71c2-a867-017b6166f863', '00000000-0000-0000-0000-000000000002', false);
INSERT INTO organisation.membership_roles VALUES ('0e67b297-c000-4c45-9ae4-44c816197d3a', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', '01a2c559-bfba-7497-b9c5-ab8bc6d27ac0', false);
INSERT INTO organisation.membership_roles VALUES ('b9429fce-c430-4a43-96a4-61fe514dd390', '01a2c559-c9cc-73da-aab7-8b766a4626fa', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2c559-d114-774e-88fe-ebcda56fd0d4', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d0a7-7361-b5b0-1c81e749d67c', false);
INSERT INTO organisation.membership_roles VALUES ('f501e7b7-f122-4107-8986-19003a105e03', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d0a7-7361-b5b0-1c81e749d67c', false);
INSERT INTO organisation.membership_roles VALUES ('fa9f6e15-7b05-4740-9559-137c57f4dac9', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d0a7-7361-b5b0-1c81e749d67c', false);
INSERT INTO organisation.membership_roles VALUES ('d7614194-76ae-4e7d-bfa8-a25bb2bdbeea', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d0a7-7361-b5b0-1c81e749d67c', true);
INSERT INTO organisation.memberships VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '00000000-0000-0000-0000-000000000000', '01a2c559-bbcc-735c-bbc0-8cb160f674fb', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:42.021429+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-12-30 05:08:42.021429+00');
INSERT INTO organisation.memberships VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '01a2c559-bf6e-71c2-a867-017b6166f863', '01a2c559-bf7d-7571-a02c-ee90c0eb1aff', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:42.982578+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-12-30 05:08:42.982578+00');
INSERT INTO organisation.memberships VALUES ('8485c6be-88e2-48fe-a086-47be6886afd7', '01a2c559-bf6e-71c2-a867-017b6166f863', '01a2c559-c17f-7084-bbe3-3cd9c8d9999a', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:43.496136+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2026-12-30 05:08:43.496136+00');
INSERT INTO organisation.memberships VALUES ('0e67b297-c000-4c45-9ae4-44c816197d3a', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', '01a2c559-c39d-7744-99b7-abfaa86b07cd', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:44.036784+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2026-12-30 05:08:44.036784+00');
INSERT INTO organisation.memberships VALUES ('b9429fce-c430-4a43-96a4-61fe514dd390', '01a2c559-c9cc-73da-aab7-8b766a4626fa', '01a2c559-cb17-746b-8663-f39ed366c40a', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:45.93712+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2026-12-30 05:08:45.93712+00');
INSERT INTO organisation.memberships VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d08c-70ba-bea7-6d7d14ea64a1', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:47.356107+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-12-30 05:08:47.356107+00');
INSERT INTO organisation.memberships VALUES ('01a2c559-d114-774e-88fe-ebcda56fd0d4', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d139-72ee-90ac-e5f10b334d21', '\x62696c6c696e67', 'active', false, true, NULL, NULL, NULL, 1, '2026-12-30 05:08:47.541907+00', false, '\x62696c6c696e670062696c6c696e67', '2026-12-30 05:08:47.541907+00');
INSERT INTO organisation.memberships VALUES ('f501e7b7-f122-4107-8986-19003a105e03', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d2a3-7341-9a49-58ff5af9ef14', '\x6d6961', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:47.870454+00', false, '\x6d6961006d6961', '2026-12-30 05:08:47.870454+00');
INSERT INTO organisation.memberships VALUES ('fa9f6e15-7b05-4740-9559-137c57f4dac9', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d2a3-7341-9a49-59003e5b5286', '\x6e6f6168', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:47.870454+00', false, '\x6e6f6168006e6f6168', '2026-12-30 05:08:47.870454+00');
INSERT INTO organisation.memberships VALUES ('d7614194-76ae-4e7d-bfa8-a25bb2bdbeea', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d41b-7797-b70b-d2d41001b125', '\x6f6c67612074617573736b79', 'active', false, false, NULL, NULL, NULL, 1, '2026-12-30 05:08:48.266658+00', false, '\x6f6c67612074617573736b79006f6c67612074617573736b79', '2026-12-30 05:08:48.266658+00');
INSERT INTO organisation.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The tree, with the platform at its top.' || chr(10) || 'CREATE TABLE organisations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    parent_id uuid REFERENCES organisations (id),' || chr(10) || '    depth integer NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    -- Its identifier in another system. It may be empty.' || chr(10) || '    external_id varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    archived_by uuid,' || chr(10) || '    allowed_domains text NOT NULL DEFAULT '''',' || chr(10) || '    approval_required boolean NOT NULL DEFAULT false,' || chr(10) || '    default_role varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The children of a node, page by page: by age and by name.' || chr(10) || 'CREATE INDEX organisations_parent ON organisations (parent_id, id);' || chr(10) || 'CREATE INDEX organisations_name ON organisations (parent_id, search_name, id);' || chr(10) || '-- Across the tree.' || chr(10) || 'CREATE INDEX organisations_by_name ON organisations (search_name, id);' || chr(10) || 'CREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)' || chr(10) || '    WHERE external_id <> '''';' || chr(10) || '' || chr(10) || 'CREATE TABLE organisation_ancestors (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    ancestor_id uuid NOT NULL,' || chr(10) || '    distance integer NOT NULL,' || chr(10) || '    PRIMARY KEY (organisation_id, ancestor_id)' || chr(10) || ');' || chr(10) || '-- The subtree of a node.' || chr(10) || 'CREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);' || chr(10) || '' || chr(10) || '-- The words of their names and external identifiers, to search by.' || chr(10) || 'CREATE TABLE organisation_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);' || chr(10) || '' || chr(10) || '-- What the identity service owns, copied so that a list of members is one query.' || chr(10) || 'CREATE TABLE people (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    search_email bytea NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.' || chr(10) || '    as_of timestamptz NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.' || chr(10) || '    suspension_as_of timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX people_email ON people (email);' || chr(10) || 'CREATE INDEX people_search_email ON people (search_email);' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE person_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX person_words_user ON person_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE roles (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    is_application_role boolean NOT NULL,' || chr(10) || '    key varchar(64) NOT NULL,' || chr(10) || '    folded_key varchar(64) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    permissions bigint NOT NULL,' || chr(10) || '    -- Permissions that an application has defined for its own role, separated by spaces.' || chr(10) || '    application_permissions text NOT NULL DEFAULT '''',' || chr(10) || '    invitable boolean NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);' || chr(10) || 'CREATE INDEX roles_owner ON roles (owner_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL DEFAULT ''active'',' || chr(10) || '    -- The account itself is suspended, at the identity service.' || chr(10) || '    is_account_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    is_service_account boolean NOT NULL DEFAULT false,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    next_change_at timestamptz,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL' || chr(10) || '    -- looked for one membership there, and read all that the subject has.' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- The members of an organisation, page by page: by age and by name.' || chr(10) || 'CREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);' || chr(10) || 'CREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);' || chr(10) || '-- The few who are suspended, and those whose time is not without bounds.' || chr(10) || 'CREATE INDEX memberships_suspended ON memberships (organisation_id, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE membership_roles (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- A role is not deleted while it is held.' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, role_id),' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '-- Who holds a role, at one organisation or at all.' || chr(10) || 'CREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    redirect_urls text NOT NULL,' || chr(10) || '    callback_hosts text NOT NULL,' || chr(10) || '    default_role_id uuid NOT NULL REFERENCES roles (id),' || chr(10) || '    assign_on_invite boolean NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    -- How the application signs people in with OpenID Connect.' || chr(10) || '    is_public boolean NOT NULL,' || chr(10) || '    is_open boolean NOT NULL,' || chr(10) || '    is_organisation_needed boolean NOT NULL,' || chr(10) || '    logout_urls text NOT NULL,' || chr(10) || '    initiate_login_url text NOT NULL,' || chr(10) || '    backchannel_logout_url text NOT NULL,' || chr(10) || '    id_token_algorithm varchar(8) NOT NULL,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_expires_at timestamptz,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX applications_organisation ON applications (organisation_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE application_access (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),' || chr(10) || '    -- Whoever leaves an organisation leaves its applications.' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_access_users' || chr(10) || '    ON application_access (application_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX application_access_role ON application_access (role_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    first_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    last_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    institution varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    membership_valid_from timestamptz,' || chr(10) || '    membership_expires_at timestamptz,' || chr(10) || '    personal_message text NOT NULL DEFAULT '''',' || chr(10) || '    source_id varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    callback_url text NOT NULL DEFAULT '''',' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    invitee_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    -- How its newest mail fares.' || chr(10) || '    delivery_state varchar(16),' || chr(10) || '    delivery_reason varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    delivery_changed_at timestamptz,' || chr(10) || '    delivery_version integer NOT NULL DEFAULT 0,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    remind_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    deleted_at timestamptz' || chr(10) || ');' || chr(10) || '-- At most one pending invitation for an organisation and address.' || chr(10) || 'CREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';' || chr(10) || '-- Each list begins where what it looks for lies, instead of reading past what others have.' || chr(10) || 'CREATE INDEX invitations_organisation ON invitations (organisation_id, id);' || chr(10) || 'CREATE INDEX invitations_email ON invitations (organisation_id, email, id);' || chr(10) || 'CREATE INDEX invitations_inviter ON invitations (inviter_id, id);' || chr(10) || 'CREATE INDEX invitations_invitee ON invitations (invitee_id, id);' || chr(10) || 'CREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';' || chr(10) || '-- The rarer comes first: in a subtree, too, what has a source is found by it.' || chr(10) || 'CREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';' || chr(10) || 'CREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || '-- Those for which nobody was reached are few, and looked for.' || chr(10) || 'CREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)' || chr(10) || '    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';' || chr(10) || '' || chr(10) || '-- The words of the invitee''s name, and the whole address.' || chr(10) || 'CREATE TABLE invitation_words (' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (organisation_id, word, invitation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);' || chr(10) || '' || chr(10) || '-- Files with people to invite. They are deleted after 30 days.' || chr(10) || 'CREATE TABLE invitation_imports (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    file_name varchar(200) NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    stop_reason varchar(64) NOT NULL,' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    ignored_columns text NOT NULL,' || chr(10) || '    unchecked_rows integer NOT NULL,' || chr(10) || '    invitable_rows integer NOT NULL,' || chr(10) || '    invited_rows integer NOT NULL,' || chr(10) || '    existing_rows integer NOT NULL,' || chr(10) || '    differing_rows integer NOT NULL,' || chr(10) || '    refused_rows integer NOT NULL,' || chr(10) || '    -- The number of batches that were begun, and when the next one is due.' || chr(10) || '    batches integer NOT NULL,' || chr(10) || '    next_batch_at timestamptz,' || chr(10) || '    paused_until timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);' || chr(10) || 'CREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;' || chr(10) || 'CREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitation_import_rows (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,' || chr(10) || '    line integer NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    -- The invitation that the row describes, as a protobuf message.' || chr(10) || '    content bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    reason varchar(64) NOT NULL,' || chr(10) || '    wrong_column varchar(32) NOT NULL,' || chr(10) || '    message text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);' || chr(10) || 'CREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE access_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    requester_id uuid NOT NULL,' || chr(10) || '    -- Who asked for it, if it was not the requester.' || chr(10) || '    proposed_by uuid,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    target varchar(128) NOT NULL,' || chr(10) || '    reason text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    overdue boolean NOT NULL,' || chr(10) || '    no_approvers boolean NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    decision_reason text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    remind_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    next_change_at timestamptz' || chr(10) || ');' || chr(10) || '-- Nobody asks twice for the same at the same time.' || chr(10) || 'CREATE UNIQUE INDEX access_requests_one_pending' || chr(10) || '    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);' || chr(10) || 'CREATE INDEX access_requests_pending ON access_requests (organisation_id, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_requester ON access_requests (requester_id, id);' || chr(10) || 'CREATE INDEX access_requests_application ON access_requests (application_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The history. It refers to nothing, so that it outlives what it tells of.' || chr(10) || 'CREATE TABLE audit_records (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    actor_id uuid,' || chr(10) || '    actor_kind varchar(16) NOT NULL,' || chr(10) || '    on_behalf_of uuid,' || chr(10) || '    action varchar(64) NOT NULL,' || chr(10) || '    refusal varchar(64) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    target_kind varchar(32) NOT NULL,' || chr(10) || '    target_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    details text NOT NULL,' || chr(10) || '    previous_hash bytea,' || chr(10) || '    hash bytea' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);' || chr(10) || 'CREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;' || chr(10) || 'CREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);' || chr(10) || 'CREATE INDEX audit_records_actor ON audit_records (actor_id, id);' || chr(10) || 'CREATE INDEX audit_records_target ON audit_records (target_id, id);' || chr(10) || 'CREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);' || chr(10) || 'CREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)' || chr(10) || '    WHERE access_request_id IS NOT NULL;' || chr(10) || 'CREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';' || chr(10) || '' || chr(10) || '-- The head of the history''s chain of hashes: one row.' || chr(10) || 'CREATE TABLE audit_chain (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint NOT NULL,' || chr(10) || '    hash bytea NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO organisation.organisation_ancestors VALUES ('00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000000', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '01a2c559-bf6e-71c2-a867-017b6166f863', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '01a2c559-bf6e-71c2-a867-017b6166f863', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '01a2c559-bf6e-71c2-a867-017b6166f863', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '01a2c559-c9cc-73da-aab7-8b766a4626fa', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '01a2c559-d07e-74a9-9c3d-3834f79b7160', 0);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2c559-bf6e-71c2-a867-017b6166f863', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2c559-bf6e-71c2-a867-017b6166f863', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', false);
INSERT INTO organisation.organisation_words VALUES ('\x6368696c64', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', false);
INSERT INTO organisation.organisation_words VALUES ('\x31', '01a2c559-bfa2-761d-b1bc-267243f9f0cb', false);
INSERT INTO organisation.organisation_words VALUES ('\x6e6f727468', '01a2c559-c9cc-73da-aab7-8b766a4626fa', false);
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2c559-c9cc-73da-aab7-8b766a4626fa', false);
INSERT INTO organisation.organisation_words VALUES ('\x61636d65', '01a2c559-d07e-74a9-9c3d-3834f79b7160', false);
INSERT INTO organisation.organisations VALUES ('00000000-0000-0000-0000-000000000000', NULL, 0, '00000000-0000-0000-0000-000000000000', 'Usher', '\x7573686572', '', NULL, '', false, '', 'inherit', 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2c559-bf6e-71c2-a867-017b6166f863', '00000000-0000-0000-0000-000000000000', 1, '01a2c559-bf6e-71c2-a867-017b6166f863', 'ABC Holdings', '\x61626320686f6c64696e6773', '', NULL, '', false, '', 'inherit', 1, '2026-12-30 05:08:42.982578+00', '2026-12-30 05:08:42.982578+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2c559-bfa2-761d-b1bc-267243f9f0cb', '01a2c559-bf6e-71c2-a867-017b6166f863', 2, '01a2c559-bf6e-71c2-a867-017b6166f863', 'ABC Holdings - Child 1', '\x61626320686f6c64696e6773202d206368696c642031', '', NULL, '', false, '', 'inherit', 1, '2026-12-30 05:08:43.033945+00', '2026-12-30 05:08:43.033945+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2c559-c9cc-73da-aab7-8b766a4626fa', '01a2c559-bf6e-71c2-a867-017b6166f863', 2, '01a2c559-bf6e-71c2-a867-017b6166f863', 'North School', '\x6e6f727468207363686f6f6c', '', NULL, '', false, '', 'inherit', 3, '2026-12-30 05:08:45.64052+00', '2026-12-30 05:08:46.528078+00', '', '', '#0b5d4b', 'Asia/Tokyo', '01a2c559-cd47-75a0-accf-0db5d9f5558f', 0, 3, true, 0, false, 2, true, 3, 0, 2, false, false);
INSERT INTO organisation.organisations VALUES ('01a2c559-d07e-74a9-9c3d-3834f79b7160', '00000000-0000-0000-0000-000000000000', 1, '01a2c559-d07e-74a9-9c3d-3834f79b7160', 'Acme', '\x61636d65', '', NULL, '', false, '', 'inherit', 1, '2026-12-30 05:08:47.356107+00', '2026-12-30 05:08:47.356107+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.outbox VALUES ('01a2c559-da3a-7038-9464-1d09b3c23173', 'organisation.invitation.created.v1', '01a2c559-da3a-7038-9464-1d088ae211ff', '\x0a2430316132633535392d646133612d373033382d393436342d316430383861653231316666122430316132633535392d626661322d373631642d623162632d3236373234336639663063621801', '00-34e842ff15544218052983fe382ec8e9-eec9f01562748fe6-01', '2026-12-30 05:08:49.875469+00', '2026-12-30 05:13:50.736083+00', 1, NULL, true, NULL, NULL, 'the mail server is unavailable or asks for a retry', 64);
INSERT INTO organisation.outbox VALUES ('01a2c559-e1f4-703e-bc2e-1b8d6f3e563d', 'organisation.invitation.created.v1', '01a2c559-e1f4-703e-bc2e-1b8cead231ff', '\x0a2430316132633535392d653166342d373033652d626332652d316238636561643233316666122430316132633535392d626661322d373631642d623162632d3236373234336639663063621801', '00-4abad5130b193593d03ad718aae6cb9b-9a234ea2e38e118e-01', '2026-12-30 05:08:51.840931+00', '2026-12-30 05:08:51.840931+00', 0, NULL, true, NULL, NULL, '', 68);
INSERT INTO organisation.people VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', 'owner@example.com', '\x6f776e6572406578616d706c652e636f6d', 'Platform owner', '2026-12-30 05:08:42.021429+00', false, NULL, '2026-12-30 00:00:00+00', '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:43.658283+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('8485c6be-88e2-48fe-a086-47be6886afd7', 'dean@example.com', '\x6465616e406578616d706c652e636f6d', 'Ada Lovelace', '2026-12-30 05:08:43+00', false, NULL, '2026-12-30 00:00:00+00', '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:43.66948+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('0e67b297-c000-4c45-9ae4-44c816197d3a', 'ada@example.com', '\x616461406578616d706c652e636f6d', 'Ada Lovelace', '2026-12-30 05:08:44+00', false, NULL, '2026-12-30 00:00:00+00', '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:44.67853+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('b9429fce-c430-4a43-96a4-61fe514dd390', 'judy@example.com', '\x6a756479406578616d706c652e636f6d', 'Ada Lovelace', '2026-12-30 05:08:45+00', false, '2026-12-30 05:08:46.26819+00', '2026-12-30 00:00:00+00', '2026-12-30 00:00:00+00', true, '2026-12-30 05:08:46.77434+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('5d35d406-9647-4c95-b227-1d8eb43d7909', 'ken@staff.example', '\x6b656e4073746166662e6578616d706c65', 'Ken Thompson', '2026-12-30 05:08:46.911252+00', false, '2026-12-30 05:08:46.911252+00', '2026-12-30 00:00:00+00', '2026-12-30 00:00:00+00', NULL, '2026-12-30 05:08:47.758012+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('01a2c559-d114-774e-88fe-ebcda56fd0d4', '', '\x', 'billing', '2026-12-30 05:08:47.541907+00', false, NULL, NULL, NULL, NULL, '2026-12-30 05:08:47.891968+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('d7614194-76ae-4e7d-bfa8-a25bb2bdbeea', 'olga@staff.example', '\x6f6c67614073746166662e6578616d706c65', 'Olga Taussky', '2026-12-30 05:08:48.085361+00', false, '2026-12-30 05:08:48.085361+00', NULL, '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:48.095525+00', false, '01a2c559-cd66-71b0-a07a-6b69df12ad29', false);
INSERT INTO organisation.people VALUES ('423dc422-331a-494f-8693-5b4f187bb5eb', 'paul@staff.example', '\x7061756c4073746166662e6578616d706c65', 'Paul Baran', '2026-12-30 05:08:48.136178+00', true, '2026-12-30 05:08:48.182881+00', NULL, '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:48.19948+00', false, '01a2c559-cd66-71b0-a07a-6b69df12ad29', true);
INSERT INTO organisation.people VALUES ('f501e7b7-f122-4107-8986-19003a105e03', 'mia@example.com', '\x6d6961406578616d706c652e636f6d', 'mia', '2026-12-30 05:08:47.85036+00', false, '2026-12-30 05:08:47.85036+00', NULL, '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:48.910631+00', false, NULL, false);
INSERT INTO organisation.people VALUES ('fa9f6e15-7b05-4740-9559-137c57f4dac9', 'noah@example.com', '\x6e6f6168406578616d706c652e636f6d', 'noah', '2026-12-30 05:08:47.85036+00', false, '2026-12-30 05:08:47.85036+00', NULL, '2026-12-30 00:00:00+00', false, '2026-12-30 05:08:48.910631+00', true, NULL, false);
INSERT INTO organisation.person_words VALUES ('\x706c6174666f726d', '01a2c559-b9a3-775a-b397-9dc56ef68b49', false);
INSERT INTO organisation.person_words VALUES ('\x6f776e6572', '01a2c559-b9a3-775a-b397-9dc56ef68b49', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '8485c6be-88e2-48fe-a086-47be6886afd7', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '8485c6be-88e2-48fe-a086-47be6886afd7', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '0e67b297-c000-4c45-9ae4-44c816197d3a', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '0e67b297-c000-4c45-9ae4-44c816197d3a', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'b9429fce-c430-4a43-96a4-61fe514dd390', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'b9429fce-c430-4a43-96a4-61fe514dd390', false);
INSERT INTO organisation.person_words VALUES ('\x6b656e', '5d35d406-9647-4c95-b227-1d8eb43d7909', false);
INSERT INTO organisation.person_words VALUES ('\x74686f6d70736f6e', '5d35d406-9647-4c95-b227-1d8eb43d7909', false);
INSERT INTO organisation.person_words VALUES ('\x62696c6c696e67', '01a2c559-d114-774e-88fe-ebcda56fd0d4', false);
INSERT INTO organisation.person_words VALUES ('\x6d6961', 'f501e7b7-f122-4107-8986-19003a105e03', false);
INSERT INTO organisation.person_words VALUES ('\x6e6f6168', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', false);
INSERT INTO organisation.person_words VALUES ('\x6f6c6761', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', false);
INSERT INTO organisation.person_words VALUES ('\x74617573736b79', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', false);
INSERT INTO organisation.person_words VALUES ('\x7061756c', '423dc422-331a-494f-8693-5b4f187bb5eb', false);
INSERT INTO organisation.person_words VALUES ('\x626172616e', '423dc422-331a-494f-8693-5b4f187bb5eb', false);
INSERT INTO organisation.requests VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', '01890a5d-ac96-774b-bcce-b302099a8057', 'invitations.create', '\xb6d610f894b8896b19526565857f8e27dabe7051351f13daf7ecad957f256a03', '\x0af2010a2430316132633535392d653166342d373033652d626332652d316238636561643233316666122430316132633535392d626661322d373631642d623162632d3236373234336639663063621a116772616365406578616d706c652e636f6d2a077465616368657230013a02656e422430316132633535392d623961332d373735612d623339372d3964633536656636386234394a2464383361313631662d356330632d343038382d626565342d663862356265633338343063520c08e3e9dcd90610d8d3ea88035a0c08e3a3d2d90610d8d3ea8803620c08e3a3d2d90610d8d3ea8803c201027631c80101d00101e00101', '2026-12-30 05:08:51.823831+00');
INSERT INTO organisation.resource_keys VALUES ('organisation', 'acme', '01a2c559-d07e-74a9-9c3d-3834f79b7160');
INSERT INTO organisation.resource_keys VALUES ('application', 'wiki', '01a2c559-d0c2-74a9-a104-d0acba0a09d5');
INSERT INTO organisation.resource_keys VALUES ('group_mapping', 'clerks', '01a2c559-d160-7340-a36e-38142d5b2e40');
INSERT INTO organisation.resource_keys VALUES ('invitation', 'rita', '01a2c559-d18d-7180-a412-4b7ca5893fbe');
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000000', false, 'owner', 'owner', 'owner', 0, '', false, 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000002', '00000000-0000-0000-0000-000000000000', false, 'admin', 'admin', 'admin', 0, '', false, 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000003', '00000000-0000-0000-0000-000000000000', false, 'approver', 'approver', 'approver', 0, '', false, 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000004', '00000000-0000-0000-0000-000000000000', false, 'user', 'user', 'user', 0, '', true, 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000005', '00000000-0000-0000-0000-000000000000', false, 'support', 'support', 'support', 0, '', false, 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000006', '00000000-0000-0000-0000-000000000006', false, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', false, 1, '2026-12-30 05:08:41.084287+00', '2026-12-30 05:08:41.084287+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2c559-bfba-7497-b9c5-ab8bc6d27ac0', '01a2c559-bf6e-71c2-a867-017b6166f863', false, 'teacher', 'teacher', 'teacher', 9, '', false, 1, '2026-12-30 05:08:43.066547+00', '2026-12-30 05:08:43.066547+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2c559-c466-765f-b788-58b62f0761e2', '01a2c559-c466-765f-b788-58b5b9423b2f', true, 'clerk', 'clerk', 'clerk', 0, '', false, 1, '2026-12-30 05:08:44.255616+00', '2026-12-30 05:08:44.255616+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2c559-ced5-77f9-9d3d-f4170d8fc51a', '01a2c559-c466-765f-b788-58b5b9423b2f', true, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2026-12-30 05:08:46.933788+00', '2026-12-30 05:08:46.933788+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2c559-d0a7-7361-b5b0-1c81e749d67c', '01a2c559-d07e-74a9-9c3d-3834f79b7160', false, 'clerk', 'clerk', 'clerk', 9, '', false, 1, '2026-12-30 05:08:47.399426+00', '2026-12-30 05:08:47.399426+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2c559-d0c4-71c1-b0fe-6c3676a84d5d', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', true, 'user', 'user', 'user', 0, '', false, 1, '2026-12-30 05:08:47.420172+00', '2026-12-30 05:08:47.420172+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2c559-d0df-70f2-9a50-b8eae8fef109', '01a2c559-d0c2-74a9-a104-d0acba0a09d5', true, 'editor', 'editor', 'editor', 0, 'pages.edit', false, 1, '2026-12-30 05:08:47.455567+00', '2026-12-30 05:08:47.455567+00', NULL);
INSERT INTO organisation.webhook_endpoints VALUES ('01a2c559-c466-765f-b788-58b5b9423b2f', 'organisation.callbacks', '01a2c559-bf6e-71c2-a867-017b6166f863', '2026-12-30 05:08:45.478604+00', NULL, '2026-12-30 05:08:45.478604+00', 'the application answered 410: it does not want this callback');
INSERT INTO organisation.webhook_endpoints VALUES ('01a2c559-d0c2-74a9-a104-d0acba0a09d5', 'organisation.access-callbacks', '01a2c559-d07e-74a9-9c3d-3834f79b7160', '2026-12-30 05:08:49.167075+00', '2026-12-30 05:08:49.103434+00', '2026-12-30 05:08:49.167075+00', 'the application answered 410: it does not want this callback');
SELECT pg_catalog.setval('organisation.feed_queue_id_seq', 50, true);
SELECT pg_catalog.setval('organisation.group_queue_id_seq', 6, true);
SELECT pg_catalog.setval('organisation.outbox_position_seq', 68, true);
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
ALTER TABLE ONLY organisation.directory_groups
    ADD CONSTRAINT directory_groups_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.directory_losses
    ADD CONSTRAINT directory_losses_pkey PRIMARY KEY (directory_id, user_id);
ALTER TABLE ONLY organisation.failed_callbacks
    ADD CONSTRAINT failed_callbacks_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.feed_entries
    ADD CONSTRAINT feed_entries_pkey PRIMARY KEY (sequence);
ALTER TABLE ONLY organisation.feed_queue
    ADD CONSTRAINT feed_queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.formats
    ADD CONSTRAINT formats_pkey PRIMARY KEY (format);
ALTER TABLE ONLY organisation.former_subjects
    ADD CONSTRAINT former_subjects_pkey PRIMARY KEY (subject, source);
ALTER TABLE ONLY organisation.group_mapping_changes
    ADD CONSTRAINT group_mapping_changes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.group_members
    ADD CONSTRAINT group_members_pkey PRIMARY KEY (user_id, group_id);
ALTER TABLE ONLY organisation.group_queue
    ADD CONSTRAINT group_queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.imported_memberships
    ADD CONSTRAINT imported_memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.imported_roles
    ADD CONSTRAINT imported_roles_pkey PRIMARY KEY (owner_id, folded_key);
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
ALTER TABLE ONLY organisation.lapsed_memberships
    ADD CONSTRAINT lapsed_memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.logos
    ADD CONSTRAINT logos_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.mapped_applications
    ADD CONSTRAINT mapped_applications_pkey PRIMARY KEY (mapping_id, application_id);
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_pkey PRIMARY KEY (subject_id, organisation_id, role_id);
ALTER TABLE ONLY organisation.memberships
    ADD CONSTRAINT memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.onboardings
    ADD CONSTRAINT onboardings_pkey PRIMARY KEY (organisation_id);
ALTER TABLE ONLY organisation.organisation_ancestors
    ADD CONSTRAINT organisation_ancestors_pkey PRIMARY KEY (organisation_id, ancestor_id);
ALTER TABLE ONLY organisation.organisation_words
    ADD CONSTRAINT organisation_words_pkey PRIMARY KEY (word, organisation_id);
ALTER TABLE ONLY organisation.organisations
    ADD CONSTRAINT organisations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.ownerless_roots
    ADD CONSTRAINT ownerless_roots_pkey PRIMARY KEY (organisation_id);
ALTER TABLE ONLY organisation.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY organisation.person_words
    ADD CONSTRAINT person_words_pkey PRIMARY KEY (word, user_id);
ALTER TABLE ONLY organisation.removals
    ADD CONSTRAINT removals_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.removed_applications
    ADD CONSTRAINT removed_applications_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY organisation.resource_keys
    ADD CONSTRAINT resource_keys_pkey PRIMARY KEY (kind, key);
ALTER TABLE ONLY organisation.roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.webhook_endpoints
    ADD CONSTRAINT webhook_endpoints_pkey PRIMARY KEY (application_id, queue);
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
CREATE UNIQUE INDEX directory_groups_name ON organisation.directory_groups USING btree (directory_id, folded_name);
CREATE INDEX failed_callbacks_application ON organisation.failed_callbacks USING btree (application_id, id);
CREATE INDEX failed_callbacks_failed_at ON organisation.failed_callbacks USING btree (failed_at);
CREATE INDEX former_subjects_erased ON organisation.former_subjects USING btree (erased_at) WHERE (erased_at IS NOT NULL);
CREATE UNIQUE INDEX former_subjects_user ON organisation.former_subjects USING btree (user_id, source);
CREATE INDEX group_mappings_of_directory ON organisation.group_mappings USING btree (directory_id, id);
CREATE INDEX group_mappings_of_group ON organisation.group_mappings USING btree (group_id);
CREATE INDEX group_members_of_group ON organisation.group_members USING btree (group_id, user_id);
CREATE INDEX group_queue_of_directory ON organisation.group_queue USING btree (directory_id, id);
CREATE INDEX group_queue_of_user ON organisation.group_queue USING btree (user_id);
CREATE INDEX inbox_handled_at ON organisation.inbox USING btree (handled_at);
CREATE INDEX invitation_import_rows_file ON organisation.invitation_import_rows USING btree (import_id, id);
CREATE INDEX invitation_import_rows_state ON organisation.invitation_import_rows USING btree (import_id, state, id);
CREATE INDEX invitation_imports_due ON organisation.invitation_imports USING btree (next_batch_at) WHERE (next_batch_at IS NOT NULL);
CREATE INDEX invitation_imports_expiry ON organisation.invitation_imports USING btree (expires_at);
CREATE INDEX invitation_imports_organisation ON organisation.invitation_imports USING btree (organisation_id, id);
CREATE INDEX invitation_words_invitation ON organisation.invitation_words USING btree (invitation_id);
CREATE INDEX invitation_words_stale ON organisation.invitation_words USING btree (invitation_id) WHERE is_stale;
CREATE INDEX invitations_application ON organisation.invitations USING btree (application_id, organisation_id, id) WHERE (application_id IS NOT NULL);
CREATE INDEX invitations_email ON organisation.invitations USING btree (organisation_id, email, id);
CREATE INDEX invitations_expiry ON organisation.invitations USING btree (expires_at) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_invitee ON organisation.invitations USING btree (invitee_id, id);
CREATE INDEX invitations_inviter ON organisation.invitations USING btree (inviter_id, id);
CREATE INDEX invitations_last_name ON organisation.invitations USING btree (organisation_id, last_name_key, id) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_name ON organisation.invitations USING btree (organisation_id, search_name, id) WHERE ((state)::text = 'pending'::text);
CREATE UNIQUE INDEX invitations_one_pending ON organisation.invitations USING btree (organisation_id, email) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_organisation ON organisation.invitations USING btree (organisation_id, id);
CREATE INDEX invitations_reminder ON organisation.invitations USING btree (remind_at) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_settled ON organisation.invitations USING btree (organisation_id, state, id) WHERE ((state)::text <> 'pending'::text);
CREATE INDEX invitations_source ON organisation.invitations USING btree (source_id, organisation_id, id) WHERE ((source_id)::text <> ''::text);
CREATE INDEX invitations_stale ON organisation.invitations USING btree (id) WHERE ((length(last_name_key) = 0) <> (length(search_name) = 0));
CREATE INDEX invitations_undelivered ON organisation.invitations USING btree (organisation_id, delivery_state, id) WHERE (((delivery_state)::text <> 'queued'::text) AND ((delivery_state)::text <> 'sent'::text));
CREATE INDEX invitations_unsent ON organisation.invitations USING btree (updated_at) WHERE (((state)::text = 'pending'::text) AND ((delivery_state)::text = 'queued'::text));
CREATE INDEX invitations_waiting ON organisation.invitations USING btree (organisation_id, id) WHERE ((state)::text = 'pending'::text);
CREATE INDEX membership_roles_holders ON organisation.membership_roles USING btree (role_id, organisation_id);
CREATE INDEX memberships_bounded ON organisation.memberships USING btree (organisation_id, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_bounded_name ON organisation.memberships USING btree (organisation_id, search_name, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_due ON organisation.memberships USING btree (next_change_at) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_last_name ON organisation.memberships USING btree (organisation_id, last_name_key, id);
CREATE INDEX memberships_name ON organisation.memberships USING btree (organisation_id, search_name, id);
CREATE UNIQUE INDEX memberships_organisation ON organisation.memberships USING btree (organisation_id, id);
CREATE INDEX memberships_stale ON organisation.memberships USING btree (id) WHERE ((length(last_name_key) = 0) <> (length(search_name) = 0));
CREATE INDEX memberships_suspended ON organisation.memberships USING btree (organisation_id, id) WHERE (((state)::text = 'suspended'::text) OR is_account_suspended);
CREATE INDEX memberships_suspended_name ON organisation.memberships USING btree (organisation_id, search_name, id) WHERE (((state)::text = 'suspended'::text) OR is_account_suspended);
CREATE INDEX organisation_ancestors_ancestor ON organisation.organisation_ancestors USING btree (ancestor_id, organisation_id);
CREATE INDEX organisation_words_organisation ON organisation.organisation_words USING btree (organisation_id);
CREATE INDEX organisation_words_stale ON organisation.organisation_words USING btree (organisation_id) WHERE is_stale;
CREATE INDEX organisations_by_external_id ON organisation.organisations USING btree (external_id) WHERE ((external_id)::text <> ''::text);
CREATE INDEX organisations_by_name ON organisation.organisations USING btree (search_name, id);
CREATE UNIQUE INDEX organisations_external_id ON organisation.organisations USING btree (root_id, external_id) WHERE ((external_id)::text <> ''::text);
CREATE INDEX organisations_name ON organisation.organisations USING btree (parent_id, search_name, id);
CREATE INDEX organisations_parent ON organisation.organisations USING btree (parent_id, id);
CREATE INDEX outbox_ahead ON organisation.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON organisation.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON organisation.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX people_email ON organisation.people USING btree (email);
CREATE INDEX people_provisioned ON organisation.people USING btree (provisioned_by) WHERE (provisioned_by IS NOT NULL);
CREATE INDEX people_search_email ON organisation.people USING btree (search_email);
CREATE INDEX people_sign_in_as_of ON organisation.people USING btree (sign_in_as_of);
CREATE INDEX person_words_stale ON organisation.person_words USING btree (user_id) WHERE is_stale;
CREATE INDEX person_words_user ON organisation.person_words USING btree (user_id);
CREATE INDEX requests_created_at ON organisation.requests USING btree (created_at);
CREATE UNIQUE INDEX resource_keys_resource ON organisation.resource_keys USING btree (resource_id);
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
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_group_id_fkey FOREIGN KEY (group_id) REFERENCES organisation.directory_groups(id) ON DELETE SET NULL;
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.group_members
    ADD CONSTRAINT group_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES organisation.directory_groups(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitation_import_rows
    ADD CONSTRAINT invitation_import_rows_import_id_fkey FOREIGN KEY (import_id) REFERENCES organisation.invitation_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitation_imports
    ADD CONSTRAINT invitation_imports_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.invitation_words
    ADD CONSTRAINT invitation_words_invitation_id_fkey FOREIGN KEY (invitation_id) REFERENCES organisation.invitations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitations
    ADD CONSTRAINT invitations_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.mapped_applications
    ADD CONSTRAINT mapped_applications_application_id_fkey FOREIGN KEY (application_id) REFERENCES organisation.applications(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.mapped_applications
    ADD CONSTRAINT mapped_applications_mapping_id_fkey FOREIGN KEY (mapping_id) REFERENCES organisation.group_mappings(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES organisation.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_subject_id_organisation_id_fkey FOREIGN KEY (subject_id, organisation_id) REFERENCES organisation.memberships(subject_id, organisation_id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.memberships
    ADD CONSTRAINT memberships_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.onboardings
    ADD CONSTRAINT onboardings_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.organisation_ancestors
    ADD CONSTRAINT organisation_ancestors_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.organisation_words
    ADD CONSTRAINT organisation_words_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.organisations
    ADD CONSTRAINT organisations_parent_id_fkey FOREIGN KEY (parent_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.person_words
    ADD CONSTRAINT person_words_user_id_fkey FOREIGN KEY (user_id) REFERENCES organisation.people(user_id) ON DELETE CASCADE;
