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
INSERT INTO deliveries VALUES (X'01A2B5FEE0CA77108F276BA232A12052', X'01A2B5FEE0AB752882517F7A81D8F45C', 'dean@example.com', X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'01A2B5FEE0A872BDA93C271B257130E4', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE0CA77108F276BA35A4F6555', NULL, '<01a2b5fe-e0ca-7710-8f27-6ba232a12052.jeLh8TM0ObtCs-Nh6VilINJJUI4eiAmINSRz5a4zCM8@localhost.localdomain>', 1, 1, '2026-12-27T05:35:09.483045+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653061382D373262642D613933632D323731623235373133306534122430316132623566652D653036322D373763362D386532342D6361306662623663373064311801', 0, 0, 2, NULL, '2026-12-27T05:35:09.513719+00:00', '2026-12-27T05:35:09.538946+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE2057246A0DA58267A5D7414', X'01A2B5FEE1EF702E8A739B109A5BD8BB', 'ada@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE1ED74A1A80BE0E8C26E7384', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE2057246A0DA582787825583', NULL, '<01a2b5fe-e205-7246-a0da-58267a5d7414.XPo-AShjkpcuz-qMiwOR1J_5bEjPt7_J1BW2XwvHglo@localhost.localdomain>', 1, 1, '2026-12-27T05:35:09.807399+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653165642D373461312D613830622D653065386332366537333834122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', 0, 0, 2, NULL, '2026-12-27T05:35:09.828892+00:00', '2026-12-27T05:35:09.847957+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE31E71319319C07FD5644A45', X'01A2B5FEE2ED7443BDB92C508E55C3F4', 'ada@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', NULL, X'01A2B5FEE2E774EE97A18612F298F9C7', NULL, 'access-request-received', 'en', 'sent', '', 1, '', X'01A2B5FEE31E71319319C080DD5AF6D7', NULL, '<01a2b5fe-e31e-7131-9319-c07fd5644a45.9rvER-kZReBA3YUyNiNsBXwJR84ijickSrDnjs-0ceQ@localhost.localdomain>', 1, 0, '2026-12-27T05:35:10.062001+00:00', 'organisation.access_request.mail.v1', X'0A2430316132623566652D653265372D373465652D393761312D383631326632393866396337122430316132623566652D653037362D373432632D623366662D6262626362393032363962311A2438333961636336372D316638662D343737622D383433662D3734626536343039386632652001', 0, 0, 2, NULL, '2026-12-27T05:35:10.109333+00:00', '2026-12-27T05:35:10.137148+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE328779D81776A1292DF99BA', X'01A2B5FEE2EE74D1BA4BD2E8B1F02107', 'dean@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', NULL, X'01A2B5FEE2E774EE97A18612F298F9C7', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', X'01A2B5FEE328779D81776A133B8F4715', NULL, '<01a2b5fe-e328-779d-8177-6a1292df99ba.P2Du0RIba42GnNRtjg95nY7Ko6SzgB53Y0J4uI7zQWs@localhost.localdomain>', 1, 0, '2026-12-27T05:35:10.062642+00:00', 'organisation.access_request.mail.v1', X'0A2430316132623566652D653265372D373465652D393761312D383631326632393866396337122430316132623566652D653037362D373432632D623366662D6262626362393032363962311A2435383432343333372D653636382D343366382D393364642D6431633533373066366237352002', 0, 0, 2, NULL, '2026-12-27T05:35:10.119146+00:00', '2026-12-27T05:35:10.161874+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE3307628B8B67EC60A60D0CB', X'01A2B5FEE2EE74D1BA4BD2E7173A1B72', 'owner@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', NULL, X'01A2B5FEE2E774EE97A18612F298F9C7', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', X'01A2B5FEE3307628B8B67EC751C1E52B', NULL, '<01a2b5fe-e330-7628-b8b6-7ec60a60d0cb.Xl98ZPPI5eDK6XXVifZXCwNAaMr8zLVSfA-mO5XLdvM@localhost.localdomain>', 1, 0, '2026-12-27T05:35:10.062346+00:00', 'organisation.access_request.mail.v1', X'0A2430316132623566652D653265372D373465652D393761312D383631326632393866396337122430316132623566652D653037362D373432632D623366662D6262626362393032363962311A2430316132623566652D646465632D373437622D613164662D3432333036643163356166382002', 0, 0, 2, NULL, '2026-12-27T05:35:10.127381+00:00', '2026-12-27T05:35:10.174502+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE38F75C49A1FB3A195D75928', X'01A2B5FEE37E70EDB411129AA0CB6A86', 'ada@example.com', X'00000000000000000000000000000000', NULL, NULL, X'839ACC671F8F477B843F74BE64098F2E', 'new-device', 'en', 'sent', '', 1, '', X'01A2B5FEE38F75C49A1FB3A222A43D43', NULL, '<01a2b5fe-e38f-75c4-9a1f-b3a195d75928.wWjK7Qd2DDG1q0nuSAUgW6cyJ-w3kW490X79iJgLQPU@localhost.localdomain>', 1, 0, '2026-12-27T05:35:10.206369+00:00', 'identity.account.mail.v1', X'0803122430316132623566652D653337642D373636652D396538632D643763363137353866336137', 0, 0, 2, NULL, '2026-12-27T05:35:10.222501+00:00', '2026-12-27T05:35:10.237288+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE48E70FFA4AAF94B98D0D1D9', X'01A2B5FEE479753495F6A01A84E5D7F6', 'heidi@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE47776DF947467D21D6A5EB5', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE48E70FFA4AAF94C5CD13385', NULL, '<01a2b5fe-e48e-70ff-a4aa-f94b98d0d1d9.sXdbEN0ZhLs1trEAyD_UwdhtIkSnf-cyjxb2cYNQG78@localhost.localdomain>', 1, 1, '2026-12-27T05:35:10.457056+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653437372D373664662D393437342D363764323164366135656235122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', 0, 0, 2, NULL, '2026-12-27T05:35:10.477644+00:00', '2026-12-27T05:35:10.493654+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE53276058FAFF89C9AF2FEC8', X'01A2B5FEE51977AFBEE10D8DEB0C47E2', 'judy@example.com', X'01A2B5FEE5007353A50F15041C009BF2', X'01A2B5FEE517766AACCCB7464FB15C4D', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE53276058FAFF89DE8830444', NULL, '<01a2b5fe-e532-7605-8faf-f89c9af2fec8.GBJX5JCEG5PQe-fwk_CYMUJvbiC5XzSe7dH9UeporHY@localhost.localdomain>', 1, 1, '2026-12-27T05:35:10.617979+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653531372D373636612D616363632D623734363466623135633464122430316132623566652D653530302D373335332D613530662D3135303431633030396266321801', 0, 0, 2, NULL, '2026-12-27T05:35:10.641857+00:00', '2026-12-27T05:35:10.661258+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE62F71E6B5855CC25003A52F', X'01A2B5FEE61F745A8D2046484E31352F', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'433576E064254873BC54363B96E63196', 'sign-in-code', 'en', 'sent', '', 1, '', X'01A2B5FEE62F71E6B5855CC3F2C641BA', NULL, '<01a2b5fe-e62f-71e6-b585-5cc25003a52f.r4yvOaUG9GV4PeeN81CSEJjifkgim9R1u9OjHaAQJ_0@localhost.localdomain>', 1, 0, '2026-12-27T05:35:10.879405+00:00', 'identity.account.mail.v1', X'080D122430316132623566652D653631652D373332352D623437342D326366356565313561386464', 0, 0, 2, NULL, '2026-12-27T05:35:10.894921+00:00', '2026-12-27T05:35:10.910988+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE67E738A8571B3F44EF2A037', X'01A2B5FEE6647282A86128D2E632C493', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'433576E064254873BC54363B96E63196', 'factors-changed', 'en', 'sent', '', 1, '', X'01A2B5FEE67E738A8571B3F5C9D8A767', NULL, '<01a2b5fe-e67e-738a-8571-b3f44ef2a037.oAtivGr0Go7-M8iUEPi9oaBEgJzD1tFWN5-dmpLnm54@localhost.localdomain>', 1, 0, '2026-12-27T05:35:10.948732+00:00', 'identity.account.mail.v1', X'080E122430316132623566652D653636342D373238322D613836312D323864316365396438326563', 0, 0, 2, NULL, '2026-12-27T05:35:10.973508+00:00', '2026-12-27T05:35:10.992879+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE6B6734987487E8C576F61C5', X'01A2B5FEE6A37097903A44192F67F84D', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'433576E064254873BC54363B96E63196', 'factors-changed', 'en', 'sent', '', 1, '', X'01A2B5FEE6B773B2828E26D47745F727', NULL, '<01a2b5fe-e6b6-7349-8748-7e8c576f61c5.ZPTp7vmkl_iyDBeD-sp-HsRyJXaw7mAhLUZMPgk9tpY@localhost.localdomain>', 1, 0, '2026-12-27T05:35:11.011127+00:00', 'identity.account.mail.v1', X'080E122430316132623566652D653661322D373465652D613738362D343961333439666530346663', 0, 0, 2, NULL, '2026-12-27T05:35:11.030256+00:00', '2026-12-27T05:35:11.047040+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE70A755D808AFD121B940CD3', X'01A2B5FEE6F572278416BFBF05072EEE', 'ken@staff.example', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE6F374648E1BF83F85B7F924', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE70A755D808AFD1372657084', NULL, '<01a2b5fe-e70a-755d-808a-fd121b940cd3.qbtbx2PL4v6vAPKg1Njv_0nsJRhNfxSNBlZKszFGQvM@localhost.localdomain>', 1, 1, '2026-12-27T05:35:11.093199+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653666332D373436342D386531622D663833663835623766393234122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', 0, 0, 2, NULL, '2026-12-27T05:35:11.113473+00:00', '2026-12-27T05:35:11.128813+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE79576E0A9B2667D098D6EE7', X'01A2B5FEE77E749B8555136D870F9E9E', 'lena@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE77D7352AA9CE8095BCDF0F9', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE79576E0A9B2667EBACA4D13', NULL, '<01a2b5fe-e795-76e0-a9b2-667d098d6ee7.1hR2sqZr7HfdvErdzKX_3ah-mHuKjr13LJqdd-BjoVg@localhost.localdomain>', 1, 1, '2026-12-27T05:35:11.230814+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653737642D373335322D616139632D653830393562636466306639122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', 0, 0, 2, NULL, '2026-12-27T05:35:11.252601+00:00', '2026-12-27T05:35:11.267431+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE849735F879E75010AC5712B', X'01A2B5FEE8347438B414A39385A99FB1', 'eve@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE83276D99EFF060DC61B48E9', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2B5FEE849735F879E75028E1B315B', NULL, '<01a2b5fe-e849-735f-879e-75010ac5712b.Oorj80m3TK20T19erSeAoCwiGEifQBP92tzZYOMIi6A@localhost.localdomain>', 1, 1, '2026-12-27T05:35:11.412377+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653833322D373664392D396566662D303630646336316234386539122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', 0, 0, 2, NULL, '2026-12-27T05:35:11.432381+00:00', '2026-12-27T05:35:11.447293+00:00');
INSERT INTO deliveries VALUES (X'01A2B5FEE88775319FC8F32810952737', X'01A2B5FEE86F75C991F039FDCE12BFCA', 'frank@example.com', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE86D77F59356887C40F50725', NULL, NULL, 'invitation-new-user', 'en', 'queued', 'delayed', 1, 'transient error (451): later', X'01A2B5FEE88775319FC8F32946E9E0D1', NULL, '<01a2b5fe-e887-7531-9fc8-f32810952737.F3g0yykXjxZT9K1Ojw9td79yc3RtpsU_ypowpomhLuk@localhost.localdomain>', 1, 1, '2026-12-27T05:35:11.471443+00:00', 'organisation.invitation.created.v1', X'0A2430316132623566652D653836642D373766352D393335362D383837633430663530373235122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', 1, 0, 2, '2026-12-27T06:40:11.510047+00:00', '2026-12-27T05:35:11.494664+00:00', '2026-12-27T05:35:11.510047+00:00');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE0CA77108F276BA232A12052', 1, 1, '2026-12-27T05:35:09.513719+00:00', '2026-12-27T05:35:09.538946+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE2057246A0DA58267A5D7414', 1, 1, '2026-12-27T05:35:09.828892+00:00', '2026-12-27T05:35:09.847957+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE31E71319319C07FD5644A45', 1, 1, '2026-12-27T05:35:10.109333+00:00', '2026-12-27T05:35:10.137148+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE328779D81776A1292DF99BA', 1, 1, '2026-12-27T05:35:10.119146+00:00', '2026-12-27T05:35:10.161874+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE3307628B8B67EC60A60D0CB', 1, 1, '2026-12-27T05:35:10.127381+00:00', '2026-12-27T05:35:10.174502+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE38F75C49A1FB3A195D75928', 1, 1, '2026-12-27T05:35:10.222501+00:00', '2026-12-27T05:35:10.237288+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE48E70FFA4AAF94B98D0D1D9', 1, 1, '2026-12-27T05:35:10.477644+00:00', '2026-12-27T05:35:10.493654+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE53276058FAFF89C9AF2FEC8', 1, 1, '2026-12-27T05:35:10.641857+00:00', '2026-12-27T05:35:10.661258+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE62F71E6B5855CC25003A52F', 1, 1, '2026-12-27T05:35:10.894921+00:00', '2026-12-27T05:35:10.910988+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE67E738A8571B3F44EF2A037', 1, 1, '2026-12-27T05:35:10.973508+00:00', '2026-12-27T05:35:10.992879+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE6B6734987487E8C576F61C5', 1, 1, '2026-12-27T05:35:11.030256+00:00', '2026-12-27T05:35:11.047040+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE70A755D808AFD121B940CD3', 1, 1, '2026-12-27T05:35:11.113473+00:00', '2026-12-27T05:35:11.128813+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE79576E0A9B2667D098D6EE7', 1, 1, '2026-12-27T05:35:11.252601+00:00', '2026-12-27T05:35:11.267431+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE849735F879E75010AC5712B', 1, 1, '2026-12-27T05:35:11.432381+00:00', '2026-12-27T05:35:11.447293+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2B5FEE88775319FC8F32810952737', 1, 1, '2026-12-27T05:35:11.494664+00:00', '2026-12-27T05:35:11.510047+00:00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO suppressions VALUES ('ivan@example.com', X'01A2B5FEE81C72A1B2988FE143C8CF5E', 'manual', '', NULL, '2026-12-27T05:35:11.388758+00:00', NULL);
INSERT INTO template_versions VALUES (X'01A2B5FEE7D27017955CD072E8F9A01A', X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'00000000000000000000000000000000', 'invitation-new-user', 'en', 1, replace('Subject: Welcome to {{ organisation_name }}\n\n[Your first day]({{ link }})\n', '\n', char(10)), 0, 1, X'01A2B5FEDDEC747BA1DF42306D1C5AF8', '2026-12-27T05:35:11.314387+00:00');
INSERT INTO senders VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'ABC', '', '', 1, X'01A2B5FEDDEC747BA1DF42306D1C5AF8', '2026-12-27T05:35:11.358175+00:00');
INSERT INTO dead_letters VALUES (X'01A2B5FEE4BF74BFA2DEFA8A2A5055CB', X'01A2B5FEE4AD71D895A22D12F6F32F28', 'organisation.callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.invitation.callback.v1', 'usher/organisation', X'01A2B5FEE47776DF947467D21D6A5EB5', '2026-12-27T05:35:10.509159+00:00', X'0A2430316132623566652D653437372D373664662D393437342D363764323164366135656235122430316132623566652D653037362D373432632D623366662D6262626362393032363962311A077265766F6B6564', '00-262ffd671c3e112755829691b45ea97a-9c5bafdf01097e3a-01', 1, 'waiting', NULL, '2026-12-27T05:35:10.527060+00:00', '2026-12-27T05:35:10.527060+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- One mail to one recipient for one event.\nCREATE TABLE deliveries (\n    id uuid NOT NULL PRIMARY KEY,\n    event_id uuid NOT NULL,\n    recipient text NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- What it is about: one of them.\n    invitation_id uuid,\n    access_request_id uuid,\n    user_id uuid,\n    template text NOT NULL,\n    locale text NOT NULL,\n    state varchar(16) NOT NULL,\n    reason varchar(32) NOT NULL,\n    attempts integer NOT NULL,\n    last_error text NOT NULL,\n    claim_id uuid,\n    claim_expires_at timestamptz,\n    message_id text NOT NULL,\n    generation integer NOT NULL,\n    issue integer NOT NULL,\n    event_at timestamptz NOT NULL,\n    cause_key text NOT NULL,\n    cause_payload bytea NOT NULL,\n    delays integer NOT NULL,\n    losses integer NOT NULL,\n    version integer NOT NULL,\n    overdue_at timestamptz,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)\n);\nCREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);\n-- One page of an organisation, of an invitation, and of those in a state or to an address anywhere.\nCREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);\nCREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);\nCREATE INDEX deliveries_state_id ON deliveries (state, id);\nCREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);\nCREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN (''queued'', ''sending'');\n\nCREATE TABLE delivery_attempts (\n    delivery_id uuid NOT NULL,\n    number integer NOT NULL,\n    generation integer NOT NULL,\n    begun_at timestamptz NOT NULL,\n    ended_at timestamptz,\n    outcome varchar(16),\n    reason varchar(32) NOT NULL,\n    reply_code integer NOT NULL,\n    enhanced_status varchar(16) NOT NULL,\n    words text NOT NULL,\n    PRIMARY KEY (delivery_id, number)\n);\n\n-- Addresses that nothing is mailed to.\nCREATE TABLE suppressions (\n    email text NOT NULL PRIMARY KEY,\n    id uuid NOT NULL,\n    reason varchar(16) NOT NULL,\n    note text NOT NULL,\n    delivery_id uuid,\n    created_at timestamptz NOT NULL\n);\n-- One page, in the order of their making.\nCREATE UNIQUE INDEX suppressions_id ON suppressions (id);\n\nCREATE TABLE template_versions (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    template varchar(64) NOT NULL,\n    language varchar(35) NOT NULL,\n    version integer NOT NULL,\n    source text NOT NULL,\n    is_deletion boolean NOT NULL,\n    is_current boolean NOT NULL,\n    created_by uuid NOT NULL,\n    created_at timestamptz NOT NULL\n);\n-- The versions of an override; of two that save at once one comes second. It also finds what applies to\n-- a mail: at most as many rows as are kept for each of the few places.\nCREATE UNIQUE INDEX template_versions_place_version\n    ON template_versions (organisation_id, template, application_id, language, version);\n\n-- Whom an organisation''s mails come from.\nCREATE TABLE senders (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    display_name text NOT NULL,\n    reply_to text NOT NULL,\n    from_address text NOT NULL,\n    version integer NOT NULL,\n    updated_by uuid NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n\n-- Messages that consumers gave up.\nCREATE TABLE dead_letters (\n    id uuid NOT NULL PRIMARY KEY,\n    event_id uuid,\n    queue text NOT NULL,\n    reason varchar(16) NOT NULL,\n    error text NOT NULL,\n    routing_key text NOT NULL,\n    source text NOT NULL,\n    subject uuid,\n    time timestamptz,\n    payload bytea NOT NULL,\n    traceparent text,\n    attempts integer NOT NULL,\n    state varchar(16) NOT NULL,\n    decided_by uuid,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- A message is given up by a queue once, however often the broker tells so.\nCREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);\n-- A page of those in a state.\nCREATE INDEX dead_letters_state_id ON dead_letters (state, id);\n', '\n', char(10)));
INSERT INTO formats VALUES (2, replace('-- The column has no default, so no row is rewritten. The table is locked for a moment.\n\n-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.\nALTER TABLE suppressions ADD COLUMN further_reason varchar(16);\n', '\n', char(10)), '0.2.0+afe81f5', 1);
