use std::sync::{Arc, Mutex};

use api::{
    identity::v1::{
        self as identity, SessionTokens,
        session_service_server::{SessionService, SessionServiceServer},
    },
    organisation::v1::{
        Invitation,
        invitation_service_server::{InvitationService, InvitationServiceServer},
    },
};
use service::Module;
use sheet::Content;
use testkit::{Served, TestInfra};
use tokio_stream::StreamExt as _;
use tonic::{Request, Response, Status, Streaming, codegen::BoxStream, service::Routes};

use super::*;
use crate::client::credentials::Credentials;

/// A service whose answer depends on the address in a row. It records the calls.
#[derive(Clone, Default)]
struct Double {
    got: Arc<Mutex<Vec<Invitation>>>,
    dry: Arc<Mutex<Vec<bool>>>,
    /// The number of rows in each call.
    calls: Arc<Mutex<Vec<usize>>>,
    /// The calls to the session service.
    sessions: Arc<Mutex<Vec<String>>>,
    token: String,
}

impl SessionService for Double {
    async fn create_session(
        &self,
        request: Request<identity::CreateSessionRequest>,
    ) -> Result<Response<identity::CreateSessionResponse>, Status> {
        self.sessions.lock().unwrap().push(format!("create {}", request.into_inner().email));
        let tokens = Some(self.tokens("first"));
        Ok(Response::new(identity::CreateSessionResponse { tokens, ..Default::default() }))
    }

    async fn refresh_session(
        &self,
        request: Request<identity::RefreshSessionRequest>,
    ) -> Result<Response<identity::RefreshSessionResponse>, Status> {
        let asked = format!("refresh {}", request.into_inner().refresh_token);
        self.sessions.lock().unwrap().push(asked);
        let tokens = Some(self.tokens("second"));
        Ok(Response::new(identity::RefreshSessionResponse { tokens, user: None }))
    }

    async fn revoke_current_session(
        &self,
        _: Request<identity::RevokeCurrentSessionRequest>,
    ) -> Result<Response<identity::RevokeCurrentSessionResponse>, Status> {
        self.sessions.lock().unwrap().push("revoke".to_owned());
        Ok(Response::new(identity::RevokeCurrentSessionResponse {}))
    }
}

impl InvitationService for Double {
    async fn import_invitations(
        &self,
        request: Request<Streaming<ImportInvitationsRequest>>,
    ) -> Result<Response<BoxStream<ImportInvitationsResponse>>, Status> {
        let this = self.clone();
        this.calls.lock().unwrap().push(0);
        let answers = request.into_inner().map(move |row| this.answer(row?));
        Ok(Response::new(Box::pin(answers)))
    }
}

impl Double {
    fn tokens(&self, refresh: &str) -> SessionTokens {
        SessionTokens {
            access_token: self.token.clone(),
            expires_in: Some(prost_types::Duration { seconds: 600, nanos: 0 }),
            refresh_token: refresh.to_owned(),
        }
    }

    fn answer(&self, row: ImportInvitationsRequest) -> Result<ImportInvitationsResponse, Status> {
        let invitation = row.invitation.unwrap_or_default();
        let email = invitation.email.clone();
        let calls = {
            let mut calls = self.calls.lock().unwrap();
            *calls.last_mut().unwrap() += 1;
            calls.len()
        };
        self.got.lock().unwrap().push(invitation);
        self.dry.lock().unwrap().push(row.dry_run);
        let answer = |outcome: ImportOutcome, reason: &str| ImportInvitationsResponse {
            row: row.row,
            outcome: outcome.into(),
            reason: reason.to_owned(),
            ..Default::default()
        };
        match email.split('@').next() {
            Some("again") => Ok(answer(ImportOutcome::Exists, "")),
            Some("other") => Ok(answer(ImportOutcome::Differs, "")),
            Some("refused") => Ok(answer(ImportOutcome::Refused, "DOMAIN_NOT_ALLOWED")),
            Some("late") if calls < 2 => Err(Status::unauthenticated("the token has run out")),
            Some("slow") if calls < 2 => Err(Status::deadline_exceeded("a test")),
            Some("broken") => Err(service::unavailable("a test")),
            _ => Ok(answer(ImportOutcome::Created, "")),
        }
    }
}

/// Starts the identity service and the organisation service.
async fn served(test_infra: &TestInfra, double: &Double) -> [Served; 2] {
    let sessions = Routes::new(SessionServiceServer::new(double.clone()));
    let public = &[
        "/usher.identity.v1.SessionService/CreateSession",
        "/usher.identity.v1.SessionService/RefreshSession",
    ];
    let identity = Module { grpc: Some(sessions), public, ..Module::new("identity") };
    let invitations = Routes::new(InvitationServiceServer::new(double.clone()));
    let organisation = Module { grpc: Some(invitations), ..Module::new("organisation") };
    [test_infra.serve(identity).await, test_infra.serve(organisation).await]
}

/// Imports a text with a token. Returns the output, the outcome and the file of results.
async fn import(
    test_infra: &TestInfra,
    double: &Double,
    text: &str,
    output: Output,
    dry_run: bool,
) -> (String, Result<(), String>, String) {
    let token = Credentials::Token(test_infra.service_token("").into());
    import_as(token, test_infra, double, text, output, dry_run).await
}

/// Imports a text with these credentials. Returns the output, the outcome and the file of results.
async fn import_as(
    credentials: Credentials,
    test_infra: &TestInfra,
    double: &Double,
    text: &str,
    output: Output,
    dry_run: bool,
) -> (String, Result<(), String>, String) {
    let [identity, organisation] = served(test_infra, double).await;
    let file = test_infra.folder().join("people.csv");
    let results = test_infra.folder().join("results.csv");
    std::fs::write(&file, text).unwrap();
    let urls = [&*identity.url, &organisation.url, &organisation.url];
    let mut session = Session::new(urls, credentials, &Default::default()).unwrap();
    let content = Content::File(file);
    let sheet = Sheet::new(content, "abc".to_owned());
    let rows = sheet.open().unwrap().count() as u64;
    let import = Import {
        sheet,
        application_id: String::new(),
        application_roles: Vec::new(),
        skip_default_application: false,
        dry_run,
        confirm_roles: false,
        results: Some(results.clone()),
        rows,
        output,
    };
    let mut out = Vec::new();
    let outcome = import.run(&mut session, &mut out).await.map_err(|error| format!("{error:#}"));
    session.sign_out().await;
    (String::from_utf8(out).unwrap(), outcome, std::fs::read_to_string(results).unwrap())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_row_is_printed_with_its_line_and_a_refused_row_is_an_error() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let text = "email,role\nada@example.com,user teacher\n\nagain@example.com,\nrefused@example.com,user\n";
    let (printed, outcome, results) =
        import(&test_infra, &double, text, Output::Table, false).await;
    assert_eq!(outcome, Err("rows refused: 1 of 3".to_owned()));
    let expected = "line 2      created  ada@example.com\n\
                    line 4      exists   again@example.com\n\
                    line 5      refused  refused@example.com  DOMAIN_NOT_ALLOWED\n\
                    \n\
                    OUTCOME  ROWS\n\
                    created  1\n\
                    exists   1\n\
                    differs  0\n\
                    refused  1\n";
    assert_eq!(printed, expected);
    let expected = "line,email,outcome,invitation_id,reason,message\n\
                    2,ada@example.com,created,,,\n\
                    4,again@example.com,exists,,,\n\
                    5,refused@example.com,refused,,DOMAIN_NOT_ALLOWED,\n";
    assert_eq!(results, expected);
    let got = double.got.lock().unwrap();
    assert_eq!(got[0].roles, ["user", "teacher"]);
    assert!(got.iter().all(|row| row.organisation_id == "abc"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_person_invited_with_other_roles_is_an_error() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let text = "email\nada@example.com\nother@example.com\n";
    let (printed, outcome, results) =
        import(&test_infra, &double, text, Output::Table, false).await;
    let expected = "people with a different invitation: 1 of 2. To change the offer, revoke these \
                    invitations and import the file again";
    assert_eq!(outcome, Err(expected.to_owned()));
    let expected = "line 2      created  ada@example.com\n\
                    line 3      differs  other@example.com\n\
                    \n\
                    OUTCOME  ROWS\n\
                    created  1\n\
                    exists   0\n\
                    differs  1\n\
                    refused  0\n";
    assert_eq!(printed, expected);
    assert!(results.ends_with("3,other@example.com,differs,,,\n"), "{results}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_dry_run_prints_what_would_happen() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let text = "email\nada@example.com\nagain@example.com\nrefused@example.com\n";
    let (printed, _, _) = import(&test_infra, &double, text, Output::Table, true).await;
    let expected = "line 2      would be created  ada@example.com\n\
                    line 3      exists            again@example.com\n\
                    line 4      would be refused  refused@example.com  DOMAIN_NOT_ALLOWED\n\
                    \n\
                    WOULD BE  ROWS\n";
    assert!(printed.starts_with(expected), "{printed}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_with_more_rows_than_one_call_takes_needs_several_calls() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let rows: String = (0..20_001).map(|n| format!("person-{n}@example.com\n")).collect();
    let text = format!("email\n{rows}");
    let (_, outcome, results) = import(&test_infra, &double, &text, Output::Table, false).await;
    assert_eq!(outcome, Ok(()));
    assert_eq!(*double.calls.lock().unwrap(), [10_000, 10_000, 1]);
    let last = results.lines().last().unwrap();
    assert!(last.starts_with("20002,person-20000@example.com,created"), "{last}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_expired_token_is_replaced_and_no_row_is_printed_twice() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double { token: test_infra.service_token(""), ..Double::default() };
    let text = "email\nada@example.com\nlate@example.com\neve@example.com\n";
    let person = Credentials::Person { email: "me@example.com".into(), password: "p".into() };
    let (printed, outcome, _) =
        import_as(person, &test_infra, &double, text, Output::Table, false).await;
    assert_eq!(outcome, Ok(()));
    let expected = "line 2      created  ada@example.com\n\
                    line 3      created  late@example.com\n\
                    line 4      created  eve@example.com\n";
    assert!(printed.starts_with(expected), "{printed}");
    let sessions = double.sessions.lock().unwrap().clone();
    assert_eq!(sessions, ["create me@example.com", "refresh first", "revoke"]);

    // A token from USHER_TOKEN cannot be replaced.
    double.calls.lock().unwrap().clear();
    let (_, outcome, _) = import(&test_infra, &double, text, Output::Table, false).await;
    let why = outcome.unwrap_err();
    assert!(why.starts_with("1 of 3 rows were processed; you can run the import again"), "{why}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ten_thousand_rows_fit_in_one_call_and_each_has_a_line_of_json() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let rows: String = (0..10_000).map(|n| format!("person-{n}@example.com\n")).collect();
    let text = format!("email\n{rows}");
    let (printed, outcome, _) = import(&test_infra, &double, &text, Output::Json, true).await;
    assert_eq!(outcome, Ok(()));
    let lines: Vec<serde_json::Value> =
        printed.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(lines.len(), 10_001);
    assert_eq!(
        lines[9_999],
        json!({
            "line": 10_001, "email": "person-9999@example.com", "outcome": "created",
            "invitation_id": "", "reason": "", "message": ""
        })
    );
    let summary =
        json!({ "created": 10_000, "exists": 0, "differs": 0, "refused": 0, "dry_run": true });
    assert_eq!(lines[10_000]["summary"], summary);
    assert_eq!(double.got.lock().unwrap().len(), 10_000);
    assert!(double.dry.lock().unwrap()[0], "the service is told that it is a dry run");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_next_call_continues_after_a_slow_one() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let text = "email\nada@example.com\nslow@example.com\neve@example.com\n";
    let (printed, outcome, _) = import(&test_infra, &double, text, Output::Table, false).await;
    assert_eq!(outcome, Ok(()));
    let expected = "line 2      created  ada@example.com\n\
                    line 3      created  slow@example.com\n\
                    line 4      created  eve@example.com\n";
    assert!(printed.starts_with(expected), "{printed}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_interrupted_import_prints_how_many_rows_were_answered() {
    let test_infra = TestInfra::sqlite().await;
    let double = Double::default();
    let text = "email\nada@example.com\nbroken@example.com\neve@example.com\n";
    let (printed, outcome, results) =
        import(&test_infra, &double, text, Output::Table, false).await;
    let why = outcome.unwrap_err();
    assert!(why.starts_with("1 of 3 rows were processed; you can run the import again"), "{why}");
    assert!(printed.contains("line 2"), "{printed}");
    assert!(results.contains("2,ada@example.com,created"), "{results}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wrong_rows_are_reported_once_in_their_place_and_the_others_are_invited() {
    let test_infra = TestInfra::sqlite().await;
    let text =
        "email,name\n=1+1,Al\nada@example.com,Ada\nada@example.com,Bo\nslow@example.com\n,Cy";
    let (_, outcome, results) =
        import(&test_infra, &Double::default(), text, Output::Table, false).await;
    assert_eq!(outcome, Err("rows refused: 3 of 5".to_owned()));
    let expected = "line,email,outcome,invitation_id,reason,message\n\
        2,'=1+1,refused,,INVALID,email: expected an email address such as ada@example.com\n\
        3,ada@example.com,created,,,\n\
        4,ada@example.com,refused,,REPEATED,line 3 has the same address for another person. \
        Each person needs their own address\n\
        5,slow@example.com,created,,,\n\
        6,,refused,,INVALID,email: the email address is missing\n";
    assert_eq!(results, expected);
}
