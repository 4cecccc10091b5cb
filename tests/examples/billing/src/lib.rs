//! A billing service that onboards customers, counts their seats, and shows each of them only their own invoice.
//!
//! It expects a front end at `/sign-in` and `/callback`, which signs people in and sends their access tokens. A real
//! service would keep the maps below, and the cursor of the change feed, in its database.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    sync::Arc,
};

use axum::{
    BoxError, Json, Router,
    body::Bytes,
    extract::State,
    http::{HeaderMap, StatusCode},
    routing::{get, post},
};
use serde_json::{Value, json};
use tokio::{net::TcpListener, sync::Mutex};
use usher_client::{
    Client, Config, Credentials, Reason, Verifier, WebhookSecret,
    futures::TryStreamExt as _,
    organisation::v1::{
        ChangeKind, ClientAccess, ErrorReason, FirstOwner, GetPersonAccessRequest,
        ListMembershipsRequest, OnboardOrganisationRequest, WatchChangesRequest,
        application_service_client::ApplicationServiceClient,
        membership_service_client::MembershipServiceClient,
        onboarding_service_client::OnboardingServiceClient,
    },
    pages,
    tonic::{Code, Status},
};

const PLATFORM: &str = "00000000-0000-0000-0000-000000000000";

struct Billing {
    usher: Client,
    application_id: String,
    verifier: Verifier,
    webhook_secret: WebhookSecret,
    /// By the ID of the customer's root. An `external_id` would not do: tenants choose it.
    invoices: Mutex<BTreeMap<String, Value>>,
    /// Each user's access after their last webhook. It shuts out a leaver before their token expires.
    access: Mutex<HashMap<String, Vec<ClientAccess>>>,
}

/// Serves until the change feed fails.
pub async fn serve(environment: HashMap<String, String>) -> Result<(), BoxError> {
    let variable = |name: &str| {
        environment.get(name).map(String::as_str).ok_or_else(|| format!("{name} is not set"))
    };
    let config = Config::new(
        variable("USHER_IDENTITY_URL")?,
        variable("USHER_ORGANISATION_URL")?,
        variable("USHER_NOTIFICATION_URL")?,
    );
    let application_id = variable("BILLING_CLIENT_ID")?;
    let billing = Arc::new(Billing {
        usher: Client::new(&config, Credentials::secret("billing", variable("BILLING_SECRET")?))?,
        application_id: application_id.to_owned(),
        verifier: Verifier::new(&config, variable("USHER_PUBLIC_URL")?, application_id)?,
        webhook_secret: WebhookSecret::parse(variable("BILLING_WEBHOOK_SECRET")?)?,
        invoices: Mutex::default(),
        access: Mutex::default(),
    });

    let mut feed = billing.usher.changes(WatchChangesRequest {
        organisation_id: PLATFORM.to_owned(),
        kinds: vec![ChangeKind::Membership.into()],
        ..Default::default()
    });
    // The feed begins with its first message. A customer who came before that would be missed.
    feed.try_next().await?;
    let follow = async {
        // A failed count is repeated with the next message. Even an idle feed sends one every 30 seconds.
        let mut stale = BTreeSet::<String>::new();
        while let Some(message) = feed.try_next().await? {
            stale.extend(message.changes.into_iter().map(|it| it.organisation_id));
            for organisation_id in std::mem::take(&mut stale) {
                let counted = count_seats(&billing, &organisation_id).await;
                if let Err(status) = counted {
                    eprintln!("Usher: {status}");
                    stale.insert(organisation_id);
                }
            }
        }
        Ok::<_, Status>(())
    };

    let routes = Router::new()
        .route("/customers", post(onboard))
        .route("/invoices", get(list_invoices))
        .route("/webhook", post(receive_webhook))
        .with_state(billing.clone());
    let listener = TcpListener::bind(variable("BILLING_ADDRESS")?).await?;
    tokio::select! {
        result = axum::serve(listener, routes).into_future() => result?,
        result = follow => result?,
    }
    Ok(())
}

/// Takes an order. Anybody can call this: a real service would ask for payment first, because it sends an email.
async fn onboard(
    State(billing): State<Arc<Billing>>,
    Json(order): Json<Value>,
) -> Result<Json<Value>, StatusCode> {
    let field = |name: &str| order[name].as_str().unwrap_or_default().to_owned();
    let request = OnboardOrganisationRequest {
        request_id: field("order_id"),
        display_name: field("customer"),
        owner: Some(FirstOwner {
            email: field("email"),
            application_id: billing.application_id.clone(),
            ..Default::default()
        }),
        ..Default::default()
    };
    let mut onboarding = OnboardingServiceClient::new(billing.usher.organisation());
    let response = onboarding.onboard_organisation(request).await.map_err(to_http)?;
    let root = response.into_inner().organisation.ok_or(StatusCode::BAD_GATEWAY)?;
    let invoice = json!({ "customer": root.display_name, "seats": 0 });
    billing.invoices.lock().await.entry(root.id.clone()).or_insert(invoice);
    Ok(Json(json!({ "id": root.id })))
}

async fn list_invoices(
    State(billing): State<Arc<Billing>>,
    headers: HeaderMap,
) -> Result<Json<Value>, StatusCode> {
    let token = headers.get("authorization").and_then(|it| it.to_str().ok());
    let token = token.and_then(|it| it.strip_prefix("Bearer ")).ok_or(StatusCode::UNAUTHORIZED)?;
    let claims = billing.verifier.verify(token).await.map_err(to_http)?;
    let access = billing.access.lock().await.get(&claims.sub).cloned();
    // Roots come before inherited entries. A user with over twenty customers would need `Verifier::allows`.
    let may_read = |root: &str| {
        claims.allows(root, "invoices.read")
            && access.as_ref().is_none_or(|all| all.iter().any(|it| it.organisation_id == root))
    };
    let invoices = billing.invoices.lock().await;
    Ok(Json(invoices.iter().filter(|(root, _)| may_read(root)).map(|(_, it)| it.clone()).collect()))
}

async fn receive_webhook(
    State(billing): State<Arc<Billing>>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<(), StatusCode> {
    billing.webhook_secret.verify(&headers, &body).ok_or(StatusCode::UNAUTHORIZED)?;
    let webhook: Value = serde_json::from_slice(&body).map_err(|_| StatusCode::BAD_REQUEST)?;
    // Locked before the read, so that an older answer never replaces a newer one.
    let mut access = billing.access.lock().await;
    let users = match webhook["data"]["user_id"].as_str() {
        Some(user_id) => vec![user_id.to_owned()],
        None => access.keys().cloned().collect(),
    };
    for user_id in users {
        let current = read_access(&billing, &user_id).await.map_err(to_http)?;
        access.insert(user_id, current);
    }
    Ok(())
}

async fn read_access(billing: &Billing, user_id: &str) -> Result<Vec<ClientAccess>, Status> {
    let access = pages(move |page_token| async move {
        let request = GetPersonAccessRequest {
            application_id: billing.application_id.clone(),
            user_id: user_id.to_owned(),
            page_token,
            ..Default::default()
        };
        let mut applications = ApplicationServiceClient::new(billing.usher.organisation());
        let page = applications.get_person_access(request).await?.into_inner();
        Ok::<_, Status>((page.organisations, page.next_page_token))
    });
    access.try_collect().await.or_else(|status| match Reason::of(&status) {
        Some(Reason::Organisation(ErrorReason::AccessNotFound)) => Ok(Vec::new()),
        _ => Err(status),
    })
}

async fn count_seats(billing: &Billing, organisation_id: &str) -> Result<(), Status> {
    let members = pages(move |page_token| async move {
        let request = ListMembershipsRequest {
            organisation_id: organisation_id.to_owned(),
            exclude_invited: true,
            page_token,
            ..Default::default()
        };
        let mut memberships = MembershipServiceClient::new(billing.usher.organisation());
        let page = memberships.list_memberships(request).await?.into_inner();
        Ok::<_, Status>((page.memberships, page.next_page_token))
    });
    let seats = match members.try_collect::<Vec<_>>().await {
        Ok(members) => members.len(),
        // The organisation is archived.
        Err(status) if status.code() == Code::NotFound => 0,
        Err(status) => return Err(status),
    };
    if let Some(invoice) = billing.invoices.lock().await.get_mut(organisation_id) {
        invoice["seats"] = json!(seats);
    }
    Ok(())
}

fn to_http(status: Status) -> StatusCode {
    eprintln!("Usher: {status}");
    match status.code() {
        Code::InvalidArgument => StatusCode::BAD_REQUEST,
        Code::Unauthenticated => StatusCode::UNAUTHORIZED,
        _ => StatusCode::BAD_GATEWAY,
    }
}
