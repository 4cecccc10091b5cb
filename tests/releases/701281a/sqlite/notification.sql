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
    updated_at timestamptz NOT NULL, invitee_id uuid,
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
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL,
    decision varchar(16)
);
CREATE TABLE suppression_keys (
    id uuid NOT NULL PRIMARY KEY,
    masked_key bytea NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE TABLE event_log (
    id uuid NOT NULL PRIMARY KEY,
    number bigint UNIQUE,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL
);
CREATE TABLE event_log_bounds (
    id integer NOT NULL PRIMARY KEY,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
);
CREATE TABLE sent_events (
    id uuid NOT NULL PRIMARY KEY,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    overdue_at timestamptz NOT NULL
);
CREATE TABLE event_cursors (
    source text NOT NULL PRIMARY KEY,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);
CREATE TABLE missed_events (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    source text NOT NULL,
    event bytea NOT NULL,
    created_at timestamptz NOT NULL,
    is_urgent boolean NOT NULL,
    available_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE full_sync (
    id integer NOT NULL PRIMARY KEY,
    due_at timestamptz,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
);
CREATE TABLE known_broker (
    id integer NOT NULL PRIMARY KEY,
    fingerprint bytea NOT NULL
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
CREATE INDEX template_versions_application ON template_versions (application_id, organisation_id);
CREATE INDEX deliveries_user_id ON deliveries (user_id) WHERE user_id IS NOT NULL;
CREATE INDEX deliveries_invitee_id ON deliveries (invitee_id) WHERE invitee_id IS NOT NULL;
CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;
CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);
CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);
CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);
INSERT INTO deliveries VALUES (X'01A0CD1D280F742297318B7B7F4367DD', X'01A0CD1D279D716AB9E44B3ECF2A589F', 'vera@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D279D716AB9E44B3D306F7BE6', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A0CD1D280F742297318B7C1D640707', NULL, '<01a0cd1d-280f-7422-9731-8b7b7f4367dd.jyrDTnaiN3Tf6g3Q4fkviApiQca0L0fEq3t2O7Q3B6c@localhost.localdomain>', 1, 1, '2026-09-23T07:13:55.109801+00:00', 'organisation.invitation.created.v1', X'0A2430316130636431642D323739642D373136612D623965342D346233643330366637626536122430316130636431642D323734312D373362632D616336342D3566356630373033306466371801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 0, 0, 2, NULL, '2026-09-23T07:13:55.210034+00:00', '2026-09-23T07:13:55.301452+00:00', X'6F86C8704FF0455BBFCA295DE07463E7');
INSERT INTO deliveries VALUES (X'01A26919F46A764A98293BAB538109E0', X'01A26919F3E071FB9EF7D9A7DDB4DF73', 'vera@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A26919F3E071FB9EF7D9A62F38FE2A', NULL, NULL, 'invitation-existing-user', 'en', 'sent', '', 1, '', X'01A26919F46B76F5AA1AB363AC58B3D4', NULL, '<01a26919-f46a-764a-9829-3bab538109e0.IihUVAD5OvQjmyBJgpUPErk5qKjOP2mFZJ8rMYU8MTQ@localhost.localdomain>', 1, 1, '2026-12-12T07:13:58.250323+00:00', 'organisation.invitation.created.v1', X'0A2430316132363931392D663365302D373166622D396566372D643961363266333866653261122430316130636431642D323734312D373362632D616336342D3566356630373033306466371801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 0, 0, 2, NULL, '2026-12-12T07:13:58.376418+00:00', '2026-12-12T07:13:58.442554+00:00', X'6F86C8704FF0455BBFCA295DE07463E7');
INSERT INTO deliveries VALUES (X'01A2CAF2CE0A71AAA78DCB47C0463ABC', X'01A2CAF2CC777130B87456B4876104EF', 'vera@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A26919F3E071FB9EF7D9A62F38FE2A', NULL, NULL, 'invitation-expired', 'en', 'sent', '', 1, '', X'01A2CAF2CE0A71AAA78DCB481E66451D', NULL, '<01a2caf2-ce0a-71aa-a78d-cb47c0463abc.qBXbMHCTVyI3OP0KSBFtjPdRfSSoiJ77HneeaHCWItY@localhost.localdomain>', 1, 1, '2026-12-31T07:13:59.667955+00:00', 'organisation.invitation.expired.v1', X'0A2430316132363931392D663365302D373166622D396566372D643961363266333866653261122430316130636431642D323734312D373362632D616336342D3566356630373033306466371801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 0, 0, 2, NULL, '2026-12-31T07:13:59.812046+00:00', '2026-12-31T07:13:59.880695+00:00', X'6F86C8704FF0455BBFCA295DE07463E7');
INSERT INTO deliveries VALUES (X'01A2CAF2CEFB748FB5257D9CE9EBDAF9', X'01A2CAF2CE9F751AAA5A985589DF56A2', 'wim@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A2CAF2CE9F751AAA5A98544F9EA776', NULL, NULL, 'invitation-new-user', 'en', 'suppressed', 'restore_held', 1, 'transient error (451): later', NULL, NULL, '<01a2caf2-cefb-748f-b525-7d9ce9ebdaf9.Gk1Y95LfaeZxVh9DHMjYegbM_Xew9rdlFek8xFhvSiI@localhost.localdomain>', 1, 1, '2026-12-31T07:13:59.974497+00:00', 'organisation.invitation.created.v1', X'0A2430316132636166322D636539662D373531612D616135612D393835343466396561373736122430316130636431642D323734312D373362632D616336342D3566356630373033306466371801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 1, 0, 3, NULL, '2026-12-31T07:14:00.041768+00:00', '2027-01-01T07:14:00.602349+00:00', X'65C5D170D199428B89BB17FA9F6954DB');
INSERT INTO deliveries VALUES (X'01A2D01933667173B7DD4FD9252B30A9', X'01A2D0192D0B707AA13FF692E212D497', 'wim@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A2CAF2CE9F751AAA5A98544F9EA776', NULL, NULL, 'invitation-reminder', 'en', 'suppressed', 'restore_held', 0, '', NULL, NULL, '<01a2d019-3366-7173-b7dd-4fd9252b30a9.uFBs_nZNn7AXKJd-0HYwQhvfIQQgCA1DVt5YLFPzGb0@localhost.localdomain>', 1, 1, '2027-01-01T07:14:01.807690+00:00', 'organisation.invitation.reminded.v1', X'0A2430316132636166322D636539662D373531612D616135612D393835343466396561373736122430316130636431642D323734312D373362632D616336342D3566356630373033306466371801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 0, 0, 1, NULL, '2027-01-01T07:14:02.205215+00:00', '2027-01-01T07:14:02.205215+00:00', X'65C5D170D199428B89BB17FA9F6954DB');
INSERT INTO deliveries VALUES (X'01A2D01934E574F4AACF23F3D9AE1C64', X'01A2D01934A47550A29FD0A5E50B6B95', 'dean@example.com', X'01A2D019338477EFBD9C748031ADEF4E', X'01A2D01934A47550A29FD0A4CAF4F22E', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D01934E675C9B5395D8E09DB3C3A', NULL, '<01a2d019-34e5-74f4-aacf-23f3d9ae1c64.pB0pL4jU9Jy4QOYN9TVZKkU5Vi0ilz1OCBulWQ4I1hw@localhost.localdomain>', 1, 1, '2027-01-01T07:14:02.538774+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D333461342D373535302D613239662D643061346361663466323265122430316132643031392D333338342D373765662D626439632D3734383033316164656634651801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:02.594963+00:00', '2027-01-01T07:14:02.645171+00:00', X'8FBFC04F01974528842552C854D69918');
INSERT INTO deliveries VALUES (X'01A2D019379E774488A77399CC8ED641', X'01A2D019377074B9876A6CAED485DD67', 'ada@example.com', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D019377074B9876A6CADC98E7FEE', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D019379E774488A7739A34708129', NULL, '<01a2d019-379e-7744-88a7-7399cc8ed641.tWrYm-dXWzlr6HORdXIGxhvOiMMCa8F8lusAJK4q5jI@localhost.localdomain>', 1, 1, '2027-01-01T07:14:03.251354+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D333737302D373462392D383736612D366361646339386537666565122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:03.292361+00:00', '2027-01-01T07:14:03.327492+00:00', X'A1533E00378440A29BBD7D09A30CB5EB');
INSERT INTO deliveries VALUES (X'01A2D0193B14761DB00EB6123A14F33D', X'01A2D0193A7B752CA89C88AADE6D6BCB', 'dean@example.com', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D0193A6A7318B6AA7849975C8984', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', X'01A2D0193B14761DB00EB61367D2AD9E', NULL, '<01a2d019-3b14-761d-b00e-b6123a14f33d.zs-2aXSpaFEPAeR6QEXNDPG3WMXGtLzKZu5_Bi5aOO4@localhost.localdomain>', 1, 0, '2027-01-01T07:14:04.027709+00:00', 'organisation.access_request.mail.v1', X'0A2430316132643031392D336136612D373331382D623661612D373834393937356338393834122430316132643031392D333366322D373366642D393030342D3832373138376433616461351A2438666266633034662D303139372D343532382D383432352D35326338353464363939313820022A2430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:04.175085+00:00', '2027-01-01T07:14:04.239107+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D0193B3E73908EAD69153F92B9D2', X'01A2D0193A7970CAA11053AABF190769', 'ada@example.com', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D0193A6A7318B6AA7849975C8984', NULL, 'access-request-received', 'en', 'sent', '', 1, '', X'01A2D0193B3E73908EAD6916162971BC', NULL, '<01a2d019-3b3e-7390-8ead-69153f92b9d2.BR9y135riWabN4wSmswtT5iScV_FuuPnuSbe6_NIrNY@localhost.localdomain>', 1, 0, '2027-01-01T07:14:04.025285+00:00', 'organisation.access_request.mail.v1', X'0A2430316132643031392D336136612D373331382D623661612D373834393937356338393834122430316132643031392D333366322D373366642D393030342D3832373138376433616461351A2461313533336530302D333738342D343061322D396262642D37643039613330636235656220012A2430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:04.213948+00:00', '2027-01-01T07:14:04.337758+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D0193B3E73908EAD6913F0540AA5', X'01A2D0193A7B752CA89C88A99C58525B', 'owner@example.com', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D0193A6A7318B6AA7849975C8984', NULL, 'access-request-asked', 'en', 'sent', '', 1, '', X'01A2D0193B3E73908EAD6914465827EA', NULL, '<01a2d019-3b3e-7390-8ead-6913f0540aa5.GLvmctosbC9d7mxPd-XC-cFMBqFQ2B5Mn0xnp1EHUfs@localhost.localdomain>', 1, 0, '2027-01-01T07:14:04.027426+00:00', 'organisation.access_request.mail.v1', X'0A2430316132643031392D336136612D373331382D623661612D373834393937356338393834122430316132643031392D333366322D373366642D393030342D3832373138376433616461351A2430316130636431642D323066322D373133342D393733382D32316639396139333031323220022A2430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:04.213948+00:00', '2027-01-01T07:14:04.381614+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D0193C677709AFC33A6C37BA4281', X'01A2D0193C2575E589E10993E3423BF2', 'ada@example.com', X'00000000000000000000000000000000', NULL, NULL, X'A1533E00378440A29BBD7D09A30CB5EB', 'new-device', 'en', 'sent', '', 1, '', X'01A2D0193C677709AFC33A6D848FE719', NULL, '<01a2d019-3c67-7709-afc3-3a6c37ba4281.MKsqkmA6OJZ4gpJEMne_awFCGrdS3-1x2sJGMhXjJpA@localhost.localdomain>', 1, 0, '2027-01-01T07:14:04.453351+00:00', 'identity.account.mail.v1', X'0803122430316132643031392D336332332D373339342D386266312D633631373333333065303965', 0, 0, 2, NULL, '2027-01-01T07:14:04.514997+00:00', '2027-01-01T07:14:04.580712+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D019410D7006AFB65B35B92AD133', X'01A2D01940A475DBB11EE320611AFA04', 'heidi@example.com', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D01940A475DBB11EE31FE67EFD3F', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D019410E7566A6A9C5A6D434BAB9', NULL, '<01a2d019-410d-7006-afb6-5b35b92ad133.OOlVDB9xeTew0Z1JD2G9sp8acu_E-uape84oEMLOe3Q@localhost.localdomain>', 1, 1, '2027-01-01T07:14:05.609489+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D343061342D373564622D623131652D653331666536376566643366122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:05.708982+00:00', '2027-01-01T07:14:05.732352+00:00', X'D9A78DA4558B4440B7CE6B8981F4D7A7');
INSERT INTO deliveries VALUES (X'01A2D01946BB718BB63886A9A87ABB6E', X'01A2D019465E7632B3F5CBC03F2CF58D', 'judy@example.com', X'01A2D01945C3753B9433CB92AC4A36F0', X'01A2D019465E7632B3F5CBBF5A9A79D7', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D01946BC76F385D3E15B2001AC71', NULL, '<01a2d019-46bb-718b-b638-86a9a87abb6e.e3b2wy9g9ms1v1RIjDBE5bigLNA3URT0hSDhS01CAh8@localhost.localdomain>', 1, 1, '2027-01-01T07:14:07.076263+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D343635652D373633322D623366352D636262663561396137396437122430316132643031392D343563332D373533622D393433332D6362393261633461333666301801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:07.156024+00:00', '2027-01-01T07:14:07.216417+00:00', X'4DDB2E7B12B94BF38BBA3080957B55C5');
INSERT INTO deliveries VALUES (X'01A2D0194B377354A0537CDBE6EDDB1A', X'01A2D0194AEE73E69EFC12B140043F17', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'4DDB2E7B12B94BF38BBA3080957B55C5', 'sign-in-code', 'en', 'sent', '', 1, '', X'01A2D0194B377354A0537CDCF6C009F9', NULL, '<01a2d019-4b37-7354-a053-7cdbe6eddb1a.vzj2ZWA3BD70s6MDbpTlmuCpSdwwd8XxJ0QVvlJLGds@localhost.localdomain>', 1, 0, '2027-01-01T07:14:08.238431+00:00', 'identity.account.mail.v1', X'080D122430316132643031392D346165622D373262332D626164302D366532336264623231643038', 0, 0, 2, NULL, '2027-01-01T07:14:08.310331+00:00', '2027-01-01T07:14:08.361065+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D0194C67774B813EF72A3E9900AD', X'01A2D0194BF07525BE33717D6E816F41', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'4DDB2E7B12B94BF38BBA3080957B55C5', 'factors-changed', 'en', 'sent', '', 1, '', X'01A2D0194C67774B813EF72BDB786DFF', NULL, '<01a2d019-4c67-774b-813e-f72a3e9900ad.QWFyrvcEk2vwdsfNLnfjFgo18TncxIp8z8WGGvnBuu4@localhost.localdomain>', 1, 0, '2027-01-01T07:14:08.496627+00:00', 'identity.account.mail.v1', X'080E122430316132643031392D346266302D373532352D626533332D373137633430303835646461', 0, 0, 2, NULL, '2027-01-01T07:14:08.609917+00:00', '2027-01-01T07:14:08.688799+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D0194D5271698F8F89B8D2BCA0E9', X'01A2D0194CF5771189D1F935BA622DCB', 'judy@example.com', X'00000000000000000000000000000000', NULL, NULL, X'4DDB2E7B12B94BF38BBA3080957B55C5', 'factors-changed', 'en', 'sent', '', 1, '', X'01A2D0194D5271698F8F89B99BDF4DE4', NULL, '<01a2d019-4d52-7169-8f8f-89b8d2bca0e9.4Enk4DhbVdgHWDg9FteO2Rjs5vOI4rbG4rA3XjT4eEs@localhost.localdomain>', 1, 0, '2027-01-01T07:14:08.758007+00:00', 'identity.account.mail.v1', X'080E122430316132643031392D346366352D373731312D383964312D663933346363626635343164', 0, 0, 2, NULL, '2027-01-01T07:14:08.846844+00:00', '2027-01-01T07:14:08.899889+00:00', NULL);
INSERT INTO deliveries VALUES (X'01A2D0194F2A74A5A6D5B21DF9A06FDC', X'01A2D0194EE671C4B64A5D2F64337AC0', 'ken@staff.example', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D0194EE671C4B64A5D2EB4C943F8', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D0194F2A74A5A6D5B21E114BA377', NULL, '<01a2d019-4f2a-74a5-a6d5-b21df9a06fdc.yelkaM0NRvWdEU4H6t1C6QWgOgEGxlfjO1k9rj5weg0@localhost.localdomain>', 1, 1, '2027-01-01T07:14:09.259672+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D346565362D373163342D623634612D356432656234633934336638122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:09.321646+00:00', '2027-01-01T07:14:09.358807+00:00', X'5D86C7CF372043F2BD6BD35F7381379F');
INSERT INTO deliveries VALUES (X'01A2D01950B5705484F8B6FA38D3E8E2', X'01A2D019506E7591BA4B54C5038FEA8F', 'lena@example.com', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D019506E7591BA4B54C4DB5CBB0B', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D01950B5705484F8B6FB187937E2', NULL, '<01a2d019-50b5-7054-84f8-b6fa38d3e8e2.fDcxD6wA5nmdN-6ett9rO6_ioCk9n3q6Ujctnwm3v_M@localhost.localdomain>', 1, 1, '2027-01-01T07:14:09.650853+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D353036652D373539312D626134622D353463346462356362623062122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:09.713322+00:00', '2027-01-01T07:14:09.741002+00:00', X'9496F106F8A54F89AF75799F9A7091E2');
INSERT INTO deliveries VALUES (X'01A2D01956BE703E9A41EDB5E4BDE77B', X'01A2D01956727796BDF8ABA5C6EAC6F4', 'rita@example.com', X'01A2D019535E722396927C79B376479C', X'01A2D01956727796BDF8ABA466395F1C', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D01956BE703E9A41EDB6458880EC', NULL, '<01a2d019-56be-703e-9a41-edb5e4bde77b.CIF417VOQOx2p176UoIoXVQpzMhMAI0wbOtmG0onIFI@localhost.localdomain>', 1, 1, '2027-01-01T07:14:11.192055+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D353637322D373739362D626466382D616261343636333935663163122430316132643031392D353335652D373232332D393639322D3763373962333736343739631801222430316132643031392D353335652D373232332D393639322D376337396233373634373963', 0, 0, 2, NULL, '2027-01-01T07:14:11.261246+00:00', '2027-01-01T07:14:11.316603+00:00', X'77CE8A59401A4C60AAFA615E0D399BC0');
INSERT INTO deliveries VALUES (X'01A2D0195FB775D790C1C61D49D1FE4D', X'01A2D0195F85728D805C6E4335CB252A', 'uma@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A2D0195F85728D805C6E42DB8BBA1D', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D0195FB775D790C1C61E2AF830F1', NULL, '<01a2d019-5fb7-75d7-90c1-c61d49d1fe4d.nLPrDOPFe8U5r2U2SbU3ZLosSp4_5UWP6U5WRvEq-i0@localhost.localdomain>', 1, 1, '2027-01-01T07:14:13.511675+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D356638352D373238642D383035632D366534326462386262613164122430316130636431642D323734312D373362632D616336342D3566356630373033306466371801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 0, 0, 2, NULL, '2027-01-01T07:14:13.556768+00:00', '2027-01-01T07:14:13.597705+00:00', X'594812E1A4A64B758DB01548EF2103B5');
INSERT INTO deliveries VALUES (X'01A2D01968AA7530958EFBE55B6DD010', X'01A2D01968617771A64920B72C949154', 'eve@example.com', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D01968617771A64920B600264A18', NULL, NULL, 'invitation-new-user', 'en', 'sent', '', 1, '', X'01A2D01968AA7530958EFBE60B6745A0', NULL, '<01a2d019-68aa-7530-958e-fbe55b6dd010.oe5qA1upEfKCQlO2y-7FUaBAuU1kCkNkp_9GUQByCiY@localhost.localdomain>', 1, 1, '2027-01-01T07:14:15.785592+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D363836312D373737312D613634392D323062363030323634613138122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 0, 0, 2, NULL, '2027-01-01T07:14:15.849037+00:00', '2027-01-01T07:14:15.888530+00:00', X'A32219121FB6433E9BCE3789554EB954');
INSERT INTO deliveries VALUES (X'01A2D01969D6776C87436B909BBE7017', X'01A2D019693775569B0F73C232EDF356', 'frank@example.com', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D019693775569B0F73C11D8D81EC', NULL, NULL, 'invitation-new-user', 'en', 'queued', 'delayed', 1, 'transient error (451): later', X'01A2D01969D6776C87436B914F55FD5E', NULL, '<01a2d019-69d6-776c-8743-6b909bbe7017.7q9pg5Rb-oTrCfaBuxKzXeeHb-bH6bZjAwnGV5HQhe8@localhost.localdomain>', 1, 1, '2027-01-01T07:14:16.000702+00:00', 'organisation.invitation.created.v1', X'0A2430316132643031392D363933372D373535362D396230662D373363313164386438316563122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', 1, 0, 2, '2027-01-01T08:19:16.245647+00:00', '2027-01-01T07:14:16.141521+00:00', '2027-01-01T07:14:16.245647+00:00', X'4C79D7D5AEE24B3BB9B2A464C908A4DC');
INSERT INTO deliveries VALUES (X'01A2D0196C6A70ACB6CF4BEBF446511E', X'01A2D0196B8E7442B58C329FDFA0EF23', 'owner@example.com', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, NULL, X'01A0CD1D20F27134973821F99A930122', 'access-review-asked', 'en', 'sent', '', 1, '', X'01A2D0196C6A70ACB6CF4BEC8BD05B85', NULL, '<01a2d019-6c6a-70ac-b6cf-4bebf446511e._x_7_qlTnQTW795H05hPiIe06umVHVLceWmibd6QHXw@localhost.localdomain>', 1, 0, '2027-01-01T07:14:16.590278+00:00', 'organisation.access_review.mail.v1', X'0A2430316132643031392D363337342D373238322D383039312D353366366261636436363836122430316130636431642D323066322D373133342D393733382D3231663939613933303132321801222430316130636431642D323734312D373362632D616336342D356635663037303330646637', 0, 0, 2, NULL, '2027-01-01T07:14:16.797641+00:00', '2027-01-01T07:14:16.867525+00:00', NULL);
INSERT INTO delivery_attempts VALUES (X'01A0CD1D280F742297318B7B7F4367DD', 1, 1, '2026-09-23T07:13:55.210034+00:00', '2026-09-23T07:13:55.301452+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A26919F46A764A98293BAB538109E0', 1, 1, '2026-12-12T07:13:58.376418+00:00', '2026-12-12T07:13:58.442554+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2CAF2CE0A71AAA78DCB47C0463ABC', 1, 1, '2026-12-31T07:13:59.812046+00:00', '2026-12-31T07:13:59.880695+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2CAF2CEFB748FB5257D9CE9EBDAF9', 1, 1, '2026-12-31T07:14:00.041768+00:00', '2026-12-31T07:14:00.161148+00:00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO delivery_attempts VALUES (X'01A2D01934E574F4AACF23F3D9AE1C64', 1, 1, '2027-01-01T07:14:02.594963+00:00', '2027-01-01T07:14:02.645171+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D019379E774488A77399CC8ED641', 1, 1, '2027-01-01T07:14:03.292361+00:00', '2027-01-01T07:14:03.327492+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0193B14761DB00EB6123A14F33D', 1, 1, '2027-01-01T07:14:04.175085+00:00', '2027-01-01T07:14:04.239107+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0193B3E73908EAD6913F0540AA5', 1, 1, '2027-01-01T07:14:04.213948+00:00', '2027-01-01T07:14:04.381614+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0193B3E73908EAD69153F92B9D2', 1, 1, '2027-01-01T07:14:04.213948+00:00', '2027-01-01T07:14:04.337758+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0193C677709AFC33A6C37BA4281', 1, 1, '2027-01-01T07:14:04.514997+00:00', '2027-01-01T07:14:04.580712+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D019410D7006AFB65B35B92AD133', 1, 1, '2027-01-01T07:14:05.708982+00:00', '2027-01-01T07:14:05.732352+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D01946BB718BB63886A9A87ABB6E', 1, 1, '2027-01-01T07:14:07.156024+00:00', '2027-01-01T07:14:07.216417+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0194B377354A0537CDBE6EDDB1A', 1, 1, '2027-01-01T07:14:08.310331+00:00', '2027-01-01T07:14:08.361065+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0194C67774B813EF72A3E9900AD', 1, 1, '2027-01-01T07:14:08.609917+00:00', '2027-01-01T07:14:08.688799+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0194D5271698F8F89B8D2BCA0E9', 1, 1, '2027-01-01T07:14:08.846844+00:00', '2027-01-01T07:14:08.899889+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0194F2A74A5A6D5B21DF9A06FDC', 1, 1, '2027-01-01T07:14:09.321646+00:00', '2027-01-01T07:14:09.358807+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D01950B5705484F8B6FA38D3E8E2', 1, 1, '2027-01-01T07:14:09.713322+00:00', '2027-01-01T07:14:09.741002+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D01956BE703E9A41EDB5E4BDE77B', 1, 1, '2027-01-01T07:14:11.261246+00:00', '2027-01-01T07:14:11.316603+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D0195FB775D790C1C61D49D1FE4D', 1, 1, '2027-01-01T07:14:13.556768+00:00', '2027-01-01T07:14:13.597705+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D01968AA7530958EFBE55B6DD010', 1, 1, '2027-01-01T07:14:15.849037+00:00', '2027-01-01T07:14:15.888530+00:00', 'sent', '', 0, '', '');
INSERT INTO delivery_attempts VALUES (X'01A2D01969D6776C87436B909BBE7017', 1, 1, '2027-01-01T07:14:16.141521+00:00', '2027-01-01T07:14:16.245647+00:00', 'delayed', 'delayed', 451, '', 'transient error (451): later');
INSERT INTO delivery_attempts VALUES (X'01A2D0196C6A70ACB6CF4BEBF446511E', 1, 1, '2027-01-01T07:14:16.797641+00:00', '2027-01-01T07:14:16.867525+00:00', 'sent', '', 0, '', '');
INSERT INTO suppressions VALUES ('ivan@example.com', X'01A2D019682070E6A0E9906A1D5A3B71', 'manual', '', NULL, '2027-01-01T07:14:15.712139+00:00', NULL);
INSERT INTO template_versions VALUES (X'01A2D019670D71BD8A7A5AE2D4426CAF', X'01A2D019338477EFBD9C748031ADEF4E', X'00000000000000000000000000000000', 'invitation-new-user', 'en', 1, replace('Subject: Welcome to {{ organisation_name }}\n\n[Your first day]({{ link }})\n', '\n', char(10)), 0, 1, X'01A0CD1D20F27134973821F99A930122', '2027-01-01T07:14:15.437065+00:00');
INSERT INTO senders VALUES (X'01A2D019338477EFBD9C748031ADEF4E', 'ABC', '', '', 1, X'01A0CD1D20F27134973821F99A930122', '2027-01-01T07:14:15.622560+00:00');
INSERT INTO dead_letters VALUES (X'01A2D019418A71C3A97B301E6BA65ABC', X'01A2D01941567494938EAED182728C77', 'organisation.callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.invitation.callback.v1', 'usher/organisation', X'01A2D01940A475DBB11EE31FE67EFD3F', '2027-01-01T07:14:05.782776+00:00', X'0A2430316132643031392D343061342D373564622D623131652D653331666536376566643366122430316132643031392D333366322D373366642D393030342D3832373138376433616461351A077265766F6B6564', '00-a879febb999b3d1d9818ed7847ff31e5-08e49ad69a0da170-01', 1, 'waiting', NULL, '2027-01-01T07:14:05.834744+00:00', '2027-01-01T07:14:05.834744+00:00');
INSERT INTO dead_letters VALUES (X'01A2D0195F18736D9768749578C3A80F', X'01A2D0195EEC74298181B48C45AC99C8', 'organisation.access-callbacks', 'rejected', 'the application answered 410: it does not want this callback', 'organisation.application.callback.v1', 'usher/organisation', X'01A2D01953F8760DAF16EB673F5DC261', '2027-01-01T07:14:13.356920+00:00', X'0A2430316132643031392D353366382D373630642D616631362D656236373366356463323631122439323038326633332D653738302D346533622D393935342D376434633335333430656666', '00-b88ea52542002152ee0ee36291c493fb-6d8353d24f2eb8ea-01', 1, 'waiting', NULL, '2027-01-01T07:14:13.400024+00:00', '2027-01-01T07:14:13.400024+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- One mail to one recipient for one event.\nCREATE TABLE deliveries (\n    id uuid NOT NULL PRIMARY KEY,\n    event_id uuid NOT NULL,\n    recipient text NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- What it is about: one of them.\n    invitation_id uuid,\n    access_request_id uuid,\n    user_id uuid,\n    template text NOT NULL,\n    locale text NOT NULL,\n    state varchar(16) NOT NULL,\n    reason varchar(32) NOT NULL,\n    attempts integer NOT NULL,\n    last_error text NOT NULL,\n    claim_id uuid,\n    claim_expires_at timestamptz,\n    message_id text NOT NULL,\n    generation integer NOT NULL,\n    issue integer NOT NULL,\n    event_at timestamptz NOT NULL,\n    cause_key text NOT NULL,\n    cause_payload bytea NOT NULL,\n    delays integer NOT NULL,\n    losses integer NOT NULL,\n    version integer NOT NULL,\n    overdue_at timestamptz,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    CHECK (coalesce(invitation_id, access_request_id, user_id) IS NOT NULL)\n);\nCREATE UNIQUE INDEX deliveries_event_id_recipient ON deliveries (event_id, recipient);\n-- One page of an organisation, of an invitation, and of those in a state or to an address anywhere.\nCREATE INDEX deliveries_organisation_id_id ON deliveries (organisation_id, id);\nCREATE INDEX deliveries_invitation_id_id ON deliveries (invitation_id, id);\nCREATE INDEX deliveries_state_id ON deliveries (state, id);\nCREATE INDEX deliveries_recipient_id ON deliveries (recipient, id);\nCREATE INDEX deliveries_overdue_at ON deliveries (overdue_at) WHERE state IN (''queued'', ''sending'');\n\nCREATE TABLE delivery_attempts (\n    delivery_id uuid NOT NULL,\n    number integer NOT NULL,\n    generation integer NOT NULL,\n    begun_at timestamptz NOT NULL,\n    ended_at timestamptz,\n    outcome varchar(16),\n    reason varchar(32) NOT NULL,\n    reply_code integer NOT NULL,\n    enhanced_status varchar(16) NOT NULL,\n    words text NOT NULL,\n    PRIMARY KEY (delivery_id, number)\n);\n\n-- Addresses that nothing is mailed to.\nCREATE TABLE suppressions (\n    email text NOT NULL PRIMARY KEY,\n    id uuid NOT NULL,\n    reason varchar(16) NOT NULL,\n    note text NOT NULL,\n    delivery_id uuid,\n    created_at timestamptz NOT NULL\n);\n-- One page, in the order of their making.\nCREATE UNIQUE INDEX suppressions_id ON suppressions (id);\n\nCREATE TABLE template_versions (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    template varchar(64) NOT NULL,\n    language varchar(35) NOT NULL,\n    version integer NOT NULL,\n    source text NOT NULL,\n    is_deletion boolean NOT NULL,\n    is_current boolean NOT NULL,\n    created_by uuid NOT NULL,\n    created_at timestamptz NOT NULL\n);\n-- The versions of an override; of two that save at once one comes second. It also finds what applies to\n-- a mail: at most as many rows as are kept for each of the few places.\nCREATE UNIQUE INDEX template_versions_place_version\n    ON template_versions (organisation_id, template, application_id, language, version);\n\n-- Whom an organisation''s mails come from.\nCREATE TABLE senders (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    display_name text NOT NULL,\n    reply_to text NOT NULL,\n    from_address text NOT NULL,\n    version integer NOT NULL,\n    updated_by uuid NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n\n-- Messages that consumers gave up.\nCREATE TABLE dead_letters (\n    id uuid NOT NULL PRIMARY KEY,\n    event_id uuid,\n    queue text NOT NULL,\n    reason varchar(16) NOT NULL,\n    error text NOT NULL,\n    routing_key text NOT NULL,\n    source text NOT NULL,\n    subject uuid,\n    time timestamptz,\n    payload bytea NOT NULL,\n    traceparent text,\n    attempts integer NOT NULL,\n    state varchar(16) NOT NULL,\n    decided_by uuid,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- A message is given up by a queue once, however often the broker tells so.\nCREATE UNIQUE INDEX dead_letters_event_id_queue ON dead_letters (event_id, queue);\n-- A page of those in a state.\nCREATE INDEX dead_letters_state_id ON dead_letters (state, id);\n', '\n', char(10)));
INSERT INTO formats VALUES (2, replace('-- The column has no default, so no row is rewritten. The table is locked for a moment.\n\n-- The reason that stays when the bounce of an address is forgotten, such as a complaint that came after it.\nALTER TABLE suppressions ADD COLUMN further_reason varchar(16);\n', '\n', char(10)), '0.4.0+701281a', 1);
INSERT INTO formats VALUES (3, '', '0.4.0+701281a', 1);
INSERT INTO formats VALUES (4, replace('-- The restores from a backup. Only the newest counts.\nCREATE TABLE restores (\n    id uuid PRIMARY KEY,\n    created_at timestamptz NOT NULL,\n    decision varchar(16)\n);\n\n-- For the deletion of a root. Changes of templates wait while the table is read once.\nCREATE INDEX template_versions_application ON template_versions (application_id, organisation_id);\n\n-- For erasures. Deliveries wait while the table is read once: about a second for a million rows.\nCREATE INDEX deliveries_user_id ON deliveries (user_id) WHERE user_id IS NOT NULL;\n\n-- The key that hashes erased addresses in `suppressions`, masked with each secret key that the service has had.\nCREATE TABLE suppression_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    masked_key bytea NOT NULL,\n    created_at timestamptz NOT NULL\n);\n\n-- For erasures, and the download of personal data. Deliveries wait while the table is read once more.\nALTER TABLE deliveries ADD COLUMN invitee_id uuid;\nCREATE INDEX deliveries_invitee_id ON deliveries (invitee_id) WHERE invitee_id IS NOT NULL;\n\n-- Only new tables, so this file locks nothing that is in use.\n\n-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.\nCREATE TABLE event_log (\n    id uuid NOT NULL PRIMARY KEY,\n    number bigint UNIQUE,\n    nonce bigint,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;\n\n-- One row: the last event that was numbered, and the last that was pruned.\nCREATE TABLE event_log_bounds (\n    id integer NOT NULL PRIMARY KEY,\n    last_number bigint NOT NULL,\n    pruned_number bigint NOT NULL,\n    pruned_nonce bigint NOT NULL\n);\nINSERT INTO event_log_bounds VALUES (1, 0, 0, 0);\n\n-- Events that the broker has confirmed, until their consumer is done with them.\nCREATE TABLE sent_events (\n    id uuid NOT NULL PRIMARY KEY,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    overdue_at timestamptz NOT NULL\n);\nCREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);\n\n-- How far this service has read the logs of the others.\nCREATE TABLE event_cursors (\n    source text NOT NULL PRIMARY KEY,\n    number bigint NOT NULL,\n    nonce bigint NOT NULL,\n    epoch bigint NOT NULL,\n    gaps bigint NOT NULL\n);\n\n-- Events that a cursor has passed before their consumer had handled them.\nCREATE TABLE missed_events (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    source text NOT NULL,\n    event bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    is_urgent boolean NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);\nCREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);\n\n-- One row: the schedule of the comparison with another service''s originals.\nCREATE TABLE full_sync (\n    id integer NOT NULL PRIMARY KEY,\n    due_at timestamptz,\n    gaps bigint NOT NULL,\n    has_older_process boolean NOT NULL,\n    run bigint NOT NULL,\n    restore_run bigint NOT NULL,\n    after_id uuid\n);\nINSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);\n\n-- At most one row: the broker that has last accepted a login.\nCREATE TABLE known_broker (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea NOT NULL\n);\n', '\n', char(10)), '0.4.0+701281a', 1);
INSERT INTO restores VALUES (X'01A2D0192D2671228C29E1FB61D43651', '2027-01-01T07:14:00.614994+00:00', NULL);
INSERT INTO suppression_keys VALUES (X'6062634231E6AAEA1004C64E6AC2E6C7', X'FC9CA087E5E3EB770271AC38EBCA608069AB47A2E8EA2B669B51B8398C5E482E', '2026-09-23T07:13:54.043562+00:00');
INSERT INTO event_log VALUES (X'01A2D019671A703CAA83A47154E1ACF0', 1, -5837424584074773573, 'notification.template.updated.v1', X'01A2D019338477EFBD9C748031ADEF4E', X'0A2430316132643031392D333338342D373765662D626439632D3734383033316164656634651A13696E7669746174696F6E2D6E65772D757365722202656E2801322430316130636431642D323066322D373133342D393733382D323166393961393330313232', '00-a8b5b0cf5399eff31b5c4db873bc2664-a6d5c99d21b60e52-01', '2027-01-01T07:14:15.450227+00:00');
INSERT INTO event_log VALUES (X'01A2D01967CA767BAA85109D1220A3C7', 2, -7978987597530913808, 'notification.sender.updated.v1', X'01A2D019338477EFBD9C748031ADEF4E', X'0A2430316132643031392D333338342D373765662D626439632D37343830333161646566346510011A2430316130636431642D323066322D373133342D393733382D323166393961393330313232', '00-799d941812e1f83f8cd4bab4a3a33b67-9298282cefb856f3-01', '2027-01-01T07:14:15.627018+00:00');
INSERT INTO event_log VALUES (X'01A2D0196827749097F25BE3F10C3838', 3, -431710362263944165, 'notification.mail_action.taken.v1', X'01A2D019682070E6A0E9906A1D5A3B71', X'0A137375707072657373696F6E732E637265617465122430303030303030302D303030302D303030302D303030302D3030303030303030303030301A2430316130636431642D323066322D373133342D393733382D32316639396139333031323228013A2430316132643031392D363832302D373065362D613065392D39303661316435613362373142066D616E75616C', '00-3dcaf1eda802b6fbdb6a7cfd6669aa2f-278f771e6a0c3dd8-01', '2027-01-01T07:14:15.719098+00:00');
INSERT INTO event_log_bounds VALUES (1, 3, 0, 0);
INSERT INTO full_sync VALUES (1, NULL, 0, 0, 0, -1, NULL);
