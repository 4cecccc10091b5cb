//! Vouching: a manager says that many accounts belong to a directory's people.

use api::identity::v1::{
    ListVouchableAccountsRequest, Vouch, VouchForAccountsRequest, VouchableAccount,
};
use askama::Template;
use axum::{
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    SignedIn, Submitted,
    http::{clients::Gateway, input::Query, problem::Problem},
    page, translate,
};
use service::Auth;

use super::{provisioning::Place, users::status_in_words};
use crate::{lists::List, tabs::name_or_address};

/// The number of accounts on a page, which is also the most that one call can vouch for.
const PAGE_SIZE: i32 = 100;
/// The number of calls that fill a page. The service's pages are short where it leaves out bound accounts.
const MAX_CALLS: usize = 10;

#[derive(Template)]
#[template(path = "platform/vouching.html")]
struct Vouching {
    place: Place,
    list: List,
    found: Vec<VouchableAccount>,
    /// The ticks of a form that the sign-in page has kept. They replace the suggestions.
    kept: Option<Vec<String>>,
    /// The numbers of the accounts that the last press has vouched for, and skipped.
    vouched: i32,
    skipped: i32,
}

impl Vouching {
    async fn read(
        gateway: &Gateway,
        person: &Auth,
        place: Place,
        mut list: List,
    ) -> Result<Self, Problem> {
        let mut directories = gateway.directories(person.clone());
        let mut found = Vec::new();
        let mut page_size = PAGE_SIZE;
        let mut page_token = list.page_token.clone();
        for _ in 0..MAX_CALLS {
            let request = ListVouchableAccountsRequest {
                directory_id: place.directory.id.clone(),
                page_size,
                page_token,
                show_bound: !list.get("bound").is_empty(),
            };
            let listed = directories.list_vouchable_accounts(request).await?.into_inner();
            page_size -= i32::try_from(listed.accounts.len()).unwrap_or(PAGE_SIZE);
            found.extend(listed.accounts);
            page_token = listed.next_page_token;
            if page_size <= 0 || page_token.is_empty() {
                break;
            }
        }
        list.next_page_token = page_token;
        Ok(Self { place, list, found, kept: None, vouched: 0, skipped: 0 })
    }

    fn shows_bound(&self) -> bool {
        !self.list.get("bound").is_empty()
    }

    fn title(&self) -> String {
        translate(if self.shows_bound() { "vouching-bound" } else { "vouching" })
    }

    fn page_of(&self, account: &str) -> String {
        if self.place.is_staff() { format!("/platform/users/{account}") } else { String::new() }
    }

    fn is_ticked(&self, row: &VouchableAccount) -> bool {
        self.kept.as_ref().map_or(row.is_suggested, |kept| kept.contains(&key(row)))
    }
}

/// Returns the value of a row's tick: the account, and the `etag` of all that the row shows.
fn key(row: &VouchableAccount) -> String {
    format!("{} {}", row.account.as_ref().map_or("", |account| &account.id), row.etag)
}

/// `GET /platform/directories/{id}/vouching?bound=&page_token=&vouched=&skipped=`: lists the accounts for which a
/// manager can vouch. With `bound`, it also lists those that the directory has bound.
///
/// Errors: 303 to the sign-in page without a session; 403 for everybody but the directory's managers.
pub(super) async fn show(
    State(gateway): State<Gateway>,
    SignedIn(person): SignedIn,
    Path(id): Path<String>,
    mut parameters: Query,
) -> Result<Response, Problem> {
    let vouched = parameters.number("vouched");
    let skipped = parameters.number("skipped");
    let place = Place::read(&gateway, &person, &id).await?;
    let list = List::read(place.path("vouching"), parameters, &["bound"], &[])?;
    let content = Vouching::read(&gateway, &person, place, list).await?;
    Ok(page(StatusCode::OK, Vouching { vouched, skipped, ..content }))
}

/// `POST /platform/directories/{id}/vouching?bound=&page_token=`: vouches for the ticked accounts.
///
/// It redirects to the page that the person came from.
pub(super) async fn vouch(
    State(gateway): State<Gateway>,
    Path(directory_id): Path<String>,
    parameters: Query,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let place = Place::read(&gateway, &person, &directory_id).await?;
    let list = List::read(place.path("vouching"), parameters, &["bound"], &[])?;
    let ticks = if form.text("all").is_empty() { "ticked" } else { "shown" };
    let keys = form.texts(ticks).filter_map(|key| key.split_once(' '));
    let vouches = Vec::from_iter(
        keys.map(|(user_id, etag)| Vouch { user_id: user_id.to_owned(), etag: etag.to_owned() }),
    );
    let count = vouches.len();
    let request = VouchForAccountsRequest { directory_id, vouches };
    match form.submit(gateway.directories(person.clone()).vouch_for_accounts(request)).await {
        Ok(answer) => {
            let skipped = answer.into_inner().skipped_user_ids.len();
            let query = url::form_urlencoded::Serializer::new(String::new())
                .append_pair("bound", list.get("bound"))
                .append_pair("page_token", &list.page_token)
                .append_pair("vouched", &count.saturating_sub(skipped).to_string())
                .append_pair("skipped", &skipped.to_string())
                .finish();
            Ok(Redirect::to(&format!("{}?{query}", list.path)).into_response())
        }
        Err(rejection) => {
            rejection.fail_unless_kept()?;
            let kept = Some(form.texts(ticks).map(str::to_owned).collect());
            let content = Vouching::read(&gateway, &person, place, list).await?;
            Ok(page(StatusCode::OK, Vouching { kept, ..content }))
        }
    }
}
