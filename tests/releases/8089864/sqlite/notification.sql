PRAGMA defer_foreign_keys = on;
CREATE TABLE outbox (
    id uuid NOT NULL PRIMARY KEY,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL,
    available_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    dead text,
    must_arrive boolean NOT NULL,
    queue text,
    source text,
    last_error text NOT NULL
);
CREATE TABLE inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamptz NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE attempts (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    attempts integer NOT NULL,
    is_given_up boolean NOT NULL,
    last_error text NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamptz NOT NULL,
    PRIMARY KEY (caller, request_id)
);
CREATE TABLE deliveries (
    id uuid NOT NULL PRIMARY KEY,
    event_id uuid NOT NULL,
    recipient text NOT NULL,
    organisation_id uuid NOT NULL,
    -- What it is about: one of them.
    invitation_id uuid,
    access_request_id uuid,
    user_id uuid,
    template text NOT NULL,
    locale text NOT NULL,
    state varchar(16) NOT NULL,
    reason varchar(32) NOT NULL,
    attempts integer NOT NULL,
    last_error text NOT NULL,
    claim_id uuid,
    claim_expires_at timestamptz,
    message_id text NOT NULL,
    generation integer NOT NULL,
    issue integer NOT NULL,
    event_at timestamptz NOT NULL,
    cause_key text NOT NULL,
    cause_payload bytea NOT NULL,
    delays integer NOT NULL,
    losses integer NOT NULL,
    version integer NOT NULL,
    overdue_at timestamptz,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL,
    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)
);
CREATE TABLE delivery_attempts (
    delivery_id uuid NOT NULL,
    number integer NOT NULL,
    generation integer NOT NULL,
    begun_at timestamptz NOT NULL,
    ended_at timestamptz,
    outcome varchar(16),
    reason varchar(32) NOT NULL,
    reply_code integer NOT NULL,
    enhanced_status varchar(16) NOT NULL,
    words text NOT NULL,
    PRIMARY KEY (delivery_id, number)
);
CREATE TABLE suppressions (
    email text NOT NULL PRIMARY KEY,
    id uuid NOT NULL,
    reason varchar(16) NOT NULL,
    note text NOT NULL,
    delivery_id uuid,
    created_at timestamptz NOT NULL
, further_reason varchar(16));
CREATE TABLE template_versions (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL,
    template varchar(64) NOT NULL,
    language varchar(35) NOT NULL,
    version integer NOT NULL,
    source text NOT NULL,
    is_deletion boolean NOT NULL,
    is_current boolean NOT NULL,
    created_by uuid NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE TABLE senders (
    organisation_id uuid NOT NULL PRIMARY KEY,
    display_name text NOT NULL,
    reply_to text NOT NULL,
    from_address text NOT NULL,
    version integer NOT NULL,
    updated_by uuid NOT NULL,
    updated_at timestamptz NOT NULL
);
CREATE TABLE dead_letters (
    id uuid NOT NULL PRIMARY KEY,
    event_id uuid,
    queue text NOT NULL,
    reason varchar(16) NOT NULL,
    error text NOT NULL,
    routing_key text NOT NULL,
    source text NOT NULL,
    subject uuid,
    time timestamptz,
    payload bytea NOT NULL,
    traceparent text,
    attempts integer NOT NULL,
    state varchar(16) NOT NULL,
    decided_by uuid,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL
);
CREATE TABLE migrations (sql text NOT NULL);
CREATE TABLE formats (
        format integer NOT NULL PRIMARY KEY,
        sql text NOT NULL,
        version text NOT NULL,
        oldest_reader integer NOT NULL
    );
CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;
CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;
CREATE INDEX inbox_handled_at ON inbox (handled_at);
CREATE INDEX attempts_updated_at ON attempts (updated_at);
CREATE INDEX requests_created_at ON requests (created_at);
CREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;
CREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);
CREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);
CREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);
CREATE INDEX deliveries_state_id ON deliveries (state, id);
CREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);
CREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN ('queued', 'sending');
CREATE UNIQUE INDEX suppressions_id ON suppressions (id);
CREATE UNIQUE INDEX template_versions_place_version
    ON template_versions (organisation_id, template, application_id, language, version);
CREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);
CREATE INDEX dead_letters_state_id ON dead_letters (state, id);
INSERT INTO deliveries VALUES (X'01A2C5598D447570A205E5FAF6051CC6', X'01A2C5598D0B75E699D68AFDF3E5D527', 'dean@example.com', X'01A2C5598C857640A02431277B8D549B', X'01A2C5598D0B75E699D68AFCB5525658', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C5598D447570A205E5FB74F562FD', NULL, '<01a2c559-8d44-7570-a205-e5faf6051cc6.hEN-cNbo6tij_JZyeYkmhB6LgVyg3-U4J8mPSK6Tn90@localhost.localdomain>', 1, 1, '2026-12-30T05:08:30.097028+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D386430622D373565362D393964362D386166636235353235363538122430316132633535392D386338352D373634302D613032342D3331323737623864353439621801', 0, 0, 2, NULL, '2026-12-30T05:08:30.147931+00:00', '2026-12-30T05:08:30.183670+00:00');
INSERT INTO deliveries VALUES (X'01A2C5598F3370DDA2EAD393B2D415AF', X'01A2C5598F04745D986645E3E31A53DC', 'ada@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C5598F04745D986645E2B07FF3F4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C5598F3370DDA2EAD394CE7B1DEE', NULL, '<01a2c559-8f33-70dd-a2ea-d393b2d415af.tEVfacV1JYYLbc4plOCVZ1kQoL9_SNQ5VX_t2UeFoqQ@localhost.localdomain>', 1, 1, '2026-12-30T05:08:30.602857+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D386630342D373435642D393836362D343565326230376666336634122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', 0, 0, 2, NULL, '2026-12-30T05:08:30.640703+00:00', '2026-12-30T05:08:30.679401+00:00');
INSERT INTO deliveries VALUES (X'01A2C55991337726BCAA61D0A28BC73C', X'01A2C55990BA7508A02E14708DE225DC', 'ada@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C55990AE720880C7531391C004C1', NULL, 'access-request-received', 'en', 'sent', '', 1, '', X'01A2C55991337726BCAA61D1B4515308', NULL, '<01a2c559-9133-7726-bcaa-61d0a28bc73c.IFWFuK2ZuFK1SyH3BD6DejYhVJjM5VbPECys2RJOwhk@localhost.localdomain>', 1, 0, '2026-12-30T05:08:31.034009+00:00', 'organisation.access_request.mail.v1', X'0A2430316132633535392D393061652D373230382D383063372D353331333931633030346331122430316132633535392D386361652D373235372D613435312D6334346364373666343165641A2437646635626237642D623831322D343438312D383764392D3135346333323861376665652001', 0, 0, 2, NULL, '2026-12-30T05:08:31.153906+00:00', '2026-12-30T05:08:31.201416+00:00');
INSERT INTO deliveries VALUES (X'01A2C5599147738EB891D659A635F412', X'01A2C55990BA7508A02E1471EA640400', 'owner@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C55990AE720880C7531391C004C1', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', X'01A2C5599147738EB891D65A5233CBDC', NULL, '<01a2c559-9147-738e-b891-d659a635f412.i8UezKtoCeoN_Jz3CIgdHxls12Q0uTWVoBXbGusMs1M@localhost.localdomain>', 1, 0, '2026-12-30T05:08:31.034210+00:00', 'organisation.access_request.mail.v1', X'0A2430316132633535392D393061652D373230382D383063372D353331333931633030346331122430316132633535392D386361652D373235372D613435312D6334346364373666343165641A2430316132633535392D383836612D373538352D613532322D3536326263366661326562612002', 0, 0, 2, NULL, '2026-12-30T05:08:31.171841+00:00', '2026-12-30T05:08:31.224583+00:00');
INSERT INTO deliveries VALUES (X'01A2C5599147738EB891D657AD01B97E', X'01A2C55990BA7508A02E14725D9F9F0A', 'dean@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C55990AE720880C7531391C004C1', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', X'01A2C5599147738EB891D6581CDDEFD8', NULL, '<01a2c559-9147-738e-b891-d657ad01b97e.x1Tn7abMcrPDmHzPqb-rlz20eDyVi7dzDNZZzqQaZIs@localhost.localdomain>', 1, 0, '2026-12-30T05:08:31.034544+00:00', 'organisation.access_request.mail.v1', X'0A2430316132633535392D393061652D373230382D383063372D353331333931633030346331122430316132633535392D386361652D373235372D613435312D6334346364373666343165641A2434356466656331362D633730652D343263632D623238372D6533656163653662316663332002', 0, 0, 2, NULL, '2026-12-30T05:08:31.171841+00:00', '2026-12-30T05:08:31.224583+00:00');
INSERT INTO deliveries VALUES (X'01A2C55991C67367A0F69339587CBB12', X'01A2C55991A17799AC0DBFF5C0FF2765', 'ada@example.com', X'00000000000000000000000000000000', NULL, NULL, X'7DF5BB7DB812448187D9154C328A7FEE', 'new-device', 'en', 'sent', '', 1, '', X'01A2C55991C67367A0F6933A21AB981C', NULL, '<01a2c559-91c6-7367-a0f6-9339587cbb12.lxPls52iv-iuVNlDhh4sMXB9NbigidkQLg747RCUZDA@localhost.localdomain>', 1, 0, '2026-12-30T05:08:31.265181+00:00', 'identity.account.mail.v1', X'0803122430316132633535392D393161302D373238622D383736312D613437616334613437393033', 0, 0, 2, NULL, '2026-12-30T05:08:31.300480+00:00', '2026-12-30T05:08:31.341452+00:00');
INSERT INTO deliveries VALUES (X'01A2C55992E076BDA7A72103A396A22E', X'01A2C55992B6728FAA79BFF7AC396E3F', 'heidi@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C55992B6728FAA79BFF63C73BC3B', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C55992E076BDA7A72104A5A3818A', NULL, '<01a2c559-92e0-76bd-a7a7-2103a396a22e.ZcsC3D8E-4vwITdD-lsgSKZvqdVQZHFmQegsULT15Uw@localhost.localdomain>', 1, 1, '2026-12-30T05:08:31.546833+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D393262362D373238662D616137392D626666363363373362633362122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', 0, 0, 2, NULL, '2026-12-30T05:08:31.583617+00:00', '2026-12-30T05:08:31.608682+00:00');
INSERT INTO deliveries VALUES (X'01A2C559950E748BBBE0C58EBBB2EC8A', X'01A2C55994E67486BA922929BE0EADA2', 'judy@example.com', X'01A2C55994BB7258BF3547ACF961556A', X'01A2C55994E67486BA9229282455A046', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C559950E748BBBE0C58FDA6F94CA', NULL, '<01a2c559-950e-748b-bbe0-c58ebbb2ec8a.sU2odsYhhGsCgkwOXfdJqOOk5P4SGHOdcU4EJirm0t8@localhost.localdomain>', 1, 1, '2026-12-30T05:08:32.105081+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D393465362D373438362D626139322D323932383234353561303436122430316132633535392D393462622D373235382D626633352D3437616366393631353536611801', 0, 0, 2, NULL, '2026-12-30T05:08:32.138634+00:00', '2026-12-30T05:08:32.182389+00:00');
INSERT INTO deliveries VALUES (X'01A2C55996817767830ED5361CC990F2', X'01A2C559966477D7A23FA267663CDE69', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'sign-in-code', 'en', 'sent', '', 1, '', X'01A2C55996817767830ED537D2B9BBC9', NULL, '<01a2c559-9681-7767-830e-d5361cc990f2.9IaFyHizEgAj1dYmWAmp3kp9uHVhJ3VjAI6gNJJvhHQ@localhost.localdomain>', 1, 0, '2026-12-30T05:08:32.484878+00:00', 'identity.account.mail.v1', X'080D122430316132633535392D393636342D373764372D613233662D613236363939626536616363', 0, 0, 2, NULL, '2026-12-30T05:08:32.512504+00:00', '2026-12-30T05:08:32.527164+00:00');
INSERT INTO deliveries VALUES (X'01A2C559970E768998DC426516691444', X'01A2C55996DE72049CA0ABE01F689C85', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'factors-changed', 'en', 'sent', '', 1, '', X'01A2C559970E768998DC42668412E5F5', NULL, '<01a2c559-970e-7689-98dc-426516691444.nEv2msVmqU6WM0WohGsj8jm2dKPzReigPyAy-jOV_1s@localhost.localdomain>', 1, 0, '2026-12-30T05:08:32.606462+00:00', 'identity.account.mail.v1', X'080E122430316132633535392D393664652D373230342D396361302D616264663737333663666366', 0, 0, 2, NULL, '2026-12-30T05:08:32.651396+00:00', '2026-12-30T05:08:32.690365+00:00');
INSERT INTO deliveries VALUES (X'01A2C55997CB76E69DF0B7F1B1D48138', X'01A2C55997627534AE97C5B316B7A42B', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'factors-changed', 'en', 'sent', '', 1, '', X'01A2C55997CB76E69DF0B7F2332700D6', NULL, '<01a2c559-97cb-76e6-9df0-b7f1b1d48138.sul9NXY2b_mWPZR-lP4PPlfwPMQTHww1hHQ8IEH4_-U@localhost.localdomain>', 1, 0, '2026-12-30T05:08:32.738312+00:00', 'identity.account.mail.v1', X'080E122430316132633535392D393736312D373233632D393939642D323438333861666430643131', 0, 0, 2, NULL, '2026-12-30T05:08:32.838536+00:00', '2026-12-30T05:08:32.911309+00:00');
INSERT INTO deliveries VALUES (X'01A2C559988270ACAE9D131245F45AE0', X'01A2C55998527678860F563DAEA7EB06', 'ken@staff.example', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C55998527678860F563C50F82F12', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C559988270ACAE9D131398FA56BE', NULL, '<01a2c559-9882-70ac-ae9d-131245f45ae0.NxRW7uzmEOg8YotLBI6k3VZO_fuFb21MFplxBzYCiOU@localhost.localdomain>', 1, 1, '2026-12-30T05:08:32.980763+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D393835322D373637382D383630662D353633633530663832663132122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', 0, 0, 2, NULL, '2026-12-30T05:08:33.023617+00:00', '2026-12-30T05:08:33.058097+00:00');
INSERT INTO deliveries VALUES (X'01A2C559999B701C937048C046ECD25B', X'01A2C559996A735E9ECA9887E9986773', 'lena@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C559996A735E9ECA98869F73BE38', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C559999B701C937048C1D9E5B494', NULL, '<01a2c559-999b-701c-9370-48c046ecd25b.YcEpySTuRKyRBvvC9hnZ6YWNeev2ICK1pVUML3Wady4@localhost.localdomain>', 1, 1, '2026-12-30T05:08:33.263873+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D393936612D373335652D396563612D393838363966373362653338122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', 0, 0, 2, NULL, '2026-12-30T05:08:33.306321+00:00', '2026-12-30T05:08:33.328207+00:00');
INSERT INTO deliveries VALUES (X'01A2C5599E9D7186B63589E11EBBA1DB', X'01A2C5599E5575E3A1B9B416375CA697', 'rita@example.com', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599E5575E3A1B9B4152E784BD0', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C5599E9D7186B63589E2FCFEA3B1', NULL, '<01a2c559-9e9d-7186-b635-89e11ebba1db.k-knRrlXpfMeTsbIoaqBm9zLPgK8tYXyrCmH2Z6qOQ4@localhost.localdomain>', 1, 1, '2026-12-30T05:08:34.519766+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D396535352D373565332D613162392D623431353265373834626430122430316132633535392D396162382D373336662D383932382D3262393634616137303265391801', 0, 0, 2, NULL, '2026-12-30T05:08:34.589128+00:00', '2026-12-30T05:08:34.627766+00:00');
INSERT INTO deliveries VALUES (X'01A2C559A7ED769AA2CAA63EB2A935CF', X'01A2C559A7B9757B9168FC43AB4E0B07', 'eve@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C559A7B9757B9168FC422CF9B5D4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2C559A7ED769AA2CAA63F817D4029', NULL, '<01a2c559-a7ed-769a-a2ca-a63eb2a935cf.7ZB9liCyJkAvN-KDZyHlfzlr87bsub1ndwkbQC3PmqA@localhost.localdomain>', 1, 1, '2026-12-30T05:08:36.927996+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D613762392D373537622D393136382D666334323263663962356434122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', 0, 0, 2, NULL, '2026-12-30T05:08:36.968178+00:00', '2026-12-30T05:08:36.993575+00:00');
INSERT INTO deliveries VALUES (X'01A2C559A8767182BE02EB7885F22761', X'01A2C559A83F7491A6607D0F6A864ADC', 'frank@example.com', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C559A83F7491A6607D0E223A9262', NULL, NULL, 'invitation-new-user', 'en', 'queued', 'delayed', 1, 'transient error (451): later', X'01A2C559A8767182BE02EB79DC58C194', NULL, '<01a2c559-a876-7182-be02-eb7885f22761.RHSr2LihK0UiZnX_JimBLaJ85U0S5slcImOIRjurOF4@localhost.localdomain>', 1, 1, '2026-12-30T05:08:37.057696+00:00', 'organisation.invitation.created.v1', X'0A2430316132633535392D613833662D373439312D613636302D376430653232336139323632122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', 1, 0, 2, '2026-12-30T06:13:37.134479+00:00', '2026-12-30T05:08:37.109580+00:00', '2026-12-30T05:08:37.134479+00:00');
INSERT INTO delivery_attempts VALUES (X'01A2C5598D447570A205E5FAF6051CC6', 1, 1, '2026-12-30T05:08:30.147931+00:00', '2026-12-30T05:08:30.183670+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C5598F3370DDA2EAD393B2D415AF', 1, 1, '2026-12-30T05:08:30.640703+00:00', '2026-12-30T05:08:30.679401+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C55991337726BCAA61D0A28BC73C', 1, 1, '2026-12-30T05:08:31.153906+00:00', '2026-12-30T05:08:31.201416+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C5599147738EB891D657AD01B97E', 1, 1, '2026-12-30T05:08:31.171841+00:00', '2026-12-30T05:08:31.224583+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C5599147738EB891D659A635F412', 1, 1, '2026-12-30T05:08:31.171841+00:00', '2026-12-30T05:08:31.224583+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C55991C67367A0F69339587CBB12', 1, 1, '2026-12-30T05:08:31.300480+00:00', '2026-12-30T05:08:31.341452+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C55992E076BDA7A72103A396A22E', 1, 1, '2026-12-30T05:08:31.583617+00:00', '2026-12-30T05:08:31.608682+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C559950E748BBBE0C58EBBB2EC8A', 1, 1, '2026-12-30T05:08:32.138634+00:00', '2026-12-30T05:08:32.182389+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C55996817767830ED5361CC990F2', 1, 1, '2026-12-30T05:08:32.512504+00:00', '2026-12-30T05:08:32.527164+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C559970E768998DC426516691444', 1, 1, '2026-12-30T05:08:32.651396+00:00', '2026-12-30T05:08:32.690365+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C55997CB76E69DF0B7F1B1D48138', 1, 1, '2026-12-30T05:08:32.838536+00:00', '2026-12-30T05:08:32.911309+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C559988270ACAE9D131245F45AE0', 1, 1, '2026-12-30T05:08:33.023617+00:00', '2026-12-30T05:08:33.058097+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C559999B701C937048C046ECD25B', 1, 1, '2026-12-30T05:08:33.306321+00:00', '2026-12-30T05:08:33.328207+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C5599E9D7186B63589E11EBBA1DB', 1, 1, '2026-12-30T05:08:34.589128+00:00', '2026-12-30T05:08:34.627766+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C559A7ED769AA2CAA63EB2A935CF', 1, 1, '2026-12-30T05:08:36.968178+00:00', '2026-12-30T05:08:36.993575+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2C559A8767182BE02EB7885F22761', 1, 1, '2026-12-30T05:08:37.109580+00:00', '2026-12-30T05:08:37.134479+00:00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO suppressions VALUES ('ivan@example.com', X'01A2C559A7907063837DAE41FDC4D46A', 'manual', '', NULL, '2026-12-30T05:08:36.880604+00:00', NULL);
INSERT INTO template_versions VALUES (X'01A2C559A71377BD9019A4CD2C4A7F3A', X'01A2C5598C857640A02431277B8D549B', X'00000000000000000000000000000000', 'invitation-new-user', 'en', 1, replace('Subject: Welcome to {{ organisation_name }}\n\n[Your first day]({{ link }})\n', '\n', char(10)), 0, 1, X'01A2C559886A7585A522562BC6FA2EBA', '2026-12-30T05:08:36.755364+00:00');
INSERT INTO senders VALUES (X'01A2C5598C857640A02431277B8D549B', 'ABC', '', '', 1, X'01A2C559886A7585A522562BC6FA2EBA', '2026-12-30T05:08:36.850155+00:00');
INSERT INTO dead_letters VALUES (X'01A2C559935B722084847C764C6B3F3D', X'01A2C5599312773EA062844443539467', 'organisation.callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.invitation.callback.v1', 'usher/organisation', X'01A2C55992B6728FAA79BFF63C73BC3B', '2026-12-30T05:08:31.634365+00:00', X'0A2430316132633535392D393262362D373238662D616137392D626666363363373362633362122430316132633535392D386361652D373235372D613435312D6334346364373666343165641A077265766F6B6564', '00-998b7a1ea3235cfac7441f27a44e2a7f-ca37f99712b13f72-01', 1, 'waiting', NULL, '2026-12-30T05:08:31.707371+00:00', '2026-12-30T05:08:31.707371+00:00');
INSERT INTO dead_letters VALUES (X'01A2C559A6AE762AAA37C68A1F51AA66', X'01A2C559A676727F97BC4DF38931DED9', 'organisation.access-callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.application.callback.v1', 'usher/organisation', X'01A2C5599B0A73A0ADC636632B2039EB', '2026-12-30T05:08:36.598520+00:00', X'0A2430316132633535392D396230612D373361302D616463362D333636333262323033396562122437383961633335662D326131612D346463372D613039312D353961613531333865356363', '00-7ff1bf87560323c6144181b977e65b94-b659c7c2e8a44ce9-01', 1, 'waiting', NULL, '2026-12-30T05:08:36.654483+00:00', '2026-12-30T05:08:36.654483+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- One mail to one recipient for one event.\nCREATE TABLE deliveries (\n    id uuid NOT NULL PRIMARY KEY,\n    event_id uuid NOT NULL,\n    recipient text NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- What it is about: one of them.\n    invitation_id uuid,\n    access_request_id uuid,\n    user_id uuid,\n    template text NOT NULL,\n    locale text NOT NULL,\n    state varchar(16) NOT NULL,\n    reason varchar(32) NOT NULL,\n    attempts integer NOT NULL,\n    last_error text NOT NULL,\n    claim_id uuid,\n    claim_expires_at timestamptz,\n    message_id text NOT NULL,\n    generation integer NOT NULL,\n    issue integer NOT NULL,\n    event_at timestamptz NOT NULL,\n    cause_key text NOT NULL,\n    cause_payload bytea NOT NULL,\n    delays integer NOT NULL,\n    losses integer NOT NULL,\n    version integer NOT NULL,\n    overdue_at timestamptz,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)\n);\nCREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);\n-- One page of an organisation, of an invitation, and of those in a state or to an address anywhere.\nCREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);\nCREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);\nCREATE INDEX deliveries_state_id ON deliveries (state, id);\nCREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);\nCREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN (''queued'', ''sending'');\n\nCREATE TABLE delivery_attempts (\n    delivery_id uuid NOT NULL,\n    number integer NOT NULL,\n    generation integer NOT NULL,\n    begun_at timestamptz NOT NULL,\n    ended_at timestamptz,\n    outcome varchar(16),\n    reason varchar(32) NOT NULL,\n    reply_code integer NOT NULL,\n    enhanced_status varchar(16) NOT NULL,\n    words text NOT NULL,\n    PRIMARY KEY (delivery_id, number)\n);\n\n-- Addresses that nothing is mailed to.\nCREATE TABLE suppressions (\n    email text NOT NULL PRIMARY KEY,\n    id uuid NOT NULL,\n    reason varchar(16) NOT NULL,\n    note text NOT NULL,\n    delivery_id uuid,\n    created_at timestamptz NOT NULL\n);\n-- One page, in the order of their making.\nCREATE UNIQUE INDEX suppressions_id ON suppressions (id);\n\nCREATE TABLE template_versions (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    template varchar(64) NOT NULL,\n    language varchar(35) NOT NULL,\n    version integer NOT NULL,\n    source text NOT NULL,\n    is_deletion boolean NOT NULL,\n    is_current boolean NOT NULL,\n    created_by uuid NOT NULL,\n    created_at timestamptz NOT NULL\n);\n-- The versions of an override; of two that save at once one comes second. It also finds what applies to\n-- a mail: at most as many rows as are kept for each of the few places.\nCREATE UNIQUE INDEX template_versions_place_version\n    ON template_versions (organisation_id, template, application_id, language, version);\n\n-- Whom an organisation''s mails come from.\nCREATE TABLE senders (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    display_name text NOT NULL,\n    reply_to text NOT NULL,\n    from_address text NOT NULL,\n    version integer NOT NULL,\n    updated_by uuid NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n\n-- Messages that consumers gave up.\nCREATE TABLE dead_letters (\n    id uuid NOT NULL PRIMARY KEY,\n    event_id uuid,\n    queue text NOT NULL,\n    reason varchar(16) NOT NULL,\n    error text NOT NULL,\n    routing_key text NOT NULL,\n    source text NOT NULL,\n    subject uuid,\n    time timestamptz,\n    payload bytea NOT NULL,\n    traceparent text,\n    attempts integer NOT NULL,\n    state varchar(16) NOT NULL,\n    decided_by uuid,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- A message is given up by a queue once, however often the broker tells so.\nCREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);\n-- A page of those in a state.\nCREATE INDEX dead_letters_state_id ON dead_letters (state, id);\n', '\n', char(10)));
INSERT INTO formats VALUES (2, replace('-- The column has no default, so no row is rewritten. The table is locked for a moment.\n\n-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.\nALTER TABLE suppressions ADD COLUMN further_reason varchar(16);\n', '\n', char(10)), '0.3.0+8089864', 1);
