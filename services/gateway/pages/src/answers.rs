//! One action for several people, with an answer for each.

use std::{cmp::Reverse, collections::HashSet};

use futures::{StreamExt as _, stream};
use gateway_web::{
    Form, FormErrors,
    form_rejection::{FormRejection, Row, sentences},
    http::problem::Problem,
    language::{translate, translate_count, translate_with},
};
use service::deadline;
use tonic::Status;

use crate::lists::List;

/// Rows that one bulk action on a page changes.
pub(crate) const MAX_SELECTED_ROWS: usize = 100;
/// Rows that a bulk action for all matches changes before it asks to continue.
const MAX_MATCHED_ROWS: usize = 500;
/// The page size with which an action reads the matches. It looks at the time after each page.
pub(crate) const BATCH_SIZE: i32 = 10;
/// The most people with the same outcome who each get a line of their own.
const NAMED_PEOPLE: usize = 3;
/// The calls that one form makes at the same time.
pub(crate) const CONCURRENT_CALLS: usize = 8;

/// The results of the form that was just sent.
#[derive(Default)]
pub(crate) struct FormResults {
    pub answers: Vec<Answer>,
    /// True if the answers are about removals, which can be undone.
    pub is_removal: bool,
    /// True if earlier steps of the same action have removed people too.
    pub is_continued: bool,
    /// The keys of the removed people who are still members below.
    pub members_below: Vec<String>,
    /// The keys of the removed people who are still members above or beside.
    pub members_elsewhere: Vec<String>,
    pub errors: FormErrors,
}

impl FormResults {
    pub fn of(outcome: Result<Vec<Answer>, FormRejection>) -> Result<Self, Problem> {
        Ok(match outcome {
            Ok(answers) => Self { answers, ..Self::default() },
            Err(rejection) => Self { errors: rejection.explain(&[])?, ..Self::default() },
        })
    }
}

/// The outcome of an action for one person.
pub(crate) struct Answer {
    /// The value of their tick. Its first word identifies the person.
    pub key: String,
    pub name: String,
    pub is_done: bool,
    /// The result in words, or the reason for the refusal.
    pub words: String,
}

impl Answer {
    /// Puts an outcome into words. `rows` has the sentences for refusals.
    pub fn of(key: &str, name: &str, outcome: Result<String, Problem>, rows: &[Row]) -> Self {
        let explain = |problem: Problem| match sentences(&problem, rows).all().next() {
            Some((_, sentence)) => sentence.to_owned(),
            None => translate_with("problem-other", "detail", &problem.detail),
        };
        let name = if name.is_empty() { translate("history-somebody") } else { name.to_owned() };
        Self {
            key: key.to_owned(),
            name,
            is_done: outcome.is_ok(),
            words: outcome.unwrap_or_else(explain),
        }
    }
}

/// One line of the results.
pub(crate) struct Line<'a> {
    /// A name, or a number of people.
    pub subject: String,
    pub answer: &'a Answer,
    /// The people of an exception that many share.
    pub names: Vec<&'a str>,
}

/// Sums up the answers: one line for the usual outcome, and then the exceptions by name.
pub(crate) fn summary(answers: &[Answer]) -> Vec<Line<'_>> {
    let mut groups = Vec::<Vec<&Answer>>::new();
    for answer in answers {
        match groups.iter_mut().find(|group| group[0].words == answer.words) {
            Some(group) => group.push(answer),
            None => groups.push(vec![answer]),
        }
    }
    groups.sort_by_key(|group| Reverse((group[0].is_done, group.len())));
    let mut lines = Vec::new();
    for group in groups {
        let mut seen = HashSet::new();
        let people = group.iter().filter(|it| seen.insert(person_of(&it.key)));
        let mut names: Vec<_> = people.map(|it| it.name.as_str()).collect();
        if names.len() <= NAMED_PEOPLE {
            for answer in group {
                lines.push(Line { subject: answer.name.clone(), answer, names: Vec::new() });
            }
            continue;
        }
        let subject = translate_count("people", names.len());
        if lines.is_empty() && group[0].is_done {
            names.clear();
        }
        lines.push(Line { subject, answer: group[0], names });
    }
    lines
}

/// Gives many successes the same message, so that their details do not make each of them an exception.
pub(crate) fn generalise(answers: &mut [Answer], message: &str) {
    let done: Vec<_> = answers.iter_mut().filter(|it| it.is_done).collect();
    if done.len() > NAMED_PEOPLE {
        for answer in done {
            answer.words = translate(message);
        }
    }
}

/// Acts as [`for_each_ticked`] does, or on all matches of the list but the unticked ones, if the form chooses them.
///
/// `read` returns the keys of a page token, and the next token. The work stops at its limit of rows, or after half
/// of the request's time. The list then gets the form that continues it.
pub(crate) async fn for_each_match<R, F: Future>(
    form: &Form,
    list: &mut List,
    read: impl Fn(String) -> R,
    act: impl Fn(String) -> F,
) -> Result<Vec<F::Output>, FormRejection>
where
    R: Future<Output = Result<(Vec<String>, String), Status>>,
{
    if !has_all_matches(form) {
        return for_each_ticked(form, act).await;
    }
    let unticked = unticked(form);
    let ticked: HashSet<_> = form.texts("shown").collect();
    // One form must be able to undo the removals.
    let limit = if action(form) == "remove" { MAX_SELECTED_ROWS } else { MAX_MATCHED_ROWS };
    let reserve = deadline::remaining().map(|time| time / 2);
    let mut token = form.text("continue").to_owned();
    let mut outputs = Vec::new();
    list.page_token.clear();
    for _ in 0..limit / BATCH_SIZE as usize {
        let (mut keys, next) = match read(token.clone()).await {
            Ok(page) => page,
            Err(status) if outputs.is_empty() => return Err(status.into()),
            // An error page would hide what is already done.
            Err(_) => break,
        };
        keys.retain(|key| ticked.contains(key.as_str()) || !unticked.contains(person_of(key)));
        let done: Vec<_> = stream::iter(keys).map(&act).buffered(CONCURRENT_CALLS).collect().await;
        outputs.extend(done);
        token = next;
        if token.is_empty() {
            return Ok(outputs);
        }
        if deadline::remaining() < reserve {
            break;
        }
    }
    list.continuation = form.without("continue");
    list.continuation.push(("continue".to_owned(), token));
    Ok(outputs)
}

/// Returns true if the action is also for the matches on the other pages.
pub(crate) fn has_all_matches(form: &Form) -> bool {
    !form.text("all").is_empty() && !form.text("matches").is_empty() && form.text("row").is_empty()
}

/// Returns the people who were unticked after all were chosen. Their rows on other pages are left out too.
pub(crate) fn unticked(form: &Form) -> HashSet<&str> {
    let ticked: HashSet<_> = form.texts("shown").collect();
    form.texts("listed").filter(|key| !ticked.contains(key)).map(person_of).collect()
}

fn person_of(key: &str) -> &str {
    key.split_once(' ').map_or(key, |(person, _)| person)
}

/// Returns the action of the pressed button. One in the bar is called `action`. One in the menu of a row is called
/// `row`, and has the key of the row after its action.
pub(crate) fn action(form: &Form) -> &str {
    form.text("row").split_once(' ').map_or(form.text("action"), |(action, _)| action)
}

/// Does something for each ticked row, or for the one whose button was pressed. A refusal for one does not stop the
/// others. The key of a row is one identifier, or several with spaces between them.
pub(crate) async fn for_each_ticked<F: Future>(
    form: &Form,
    act: impl Fn(String) -> F,
) -> Result<Vec<F::Output>, FormRejection> {
    Ok(stream::iter(ticked(form)?).map(act).buffered(CONCURRENT_CALLS).collect().await)
}

/// Returns the keys of the chosen rows of the page. There must be one.
pub(crate) fn ticked(form: &Form) -> Result<Vec<String>, FormErrors> {
    let field = if form.text("all").is_empty() { "ticked" } else { "shown" };
    let given: Vec<_> = match form.text("row").split_once(' ') {
        Some((_, key)) => vec![key.to_owned()],
        None => form.texts(field).take(MAX_SELECTED_ROWS).map(str::to_owned).collect(),
    };
    let mut keys = Vec::new();
    for key in given {
        if key.split(' ').all(|id| kernel::parse_id(id).is_ok()) && !keys.contains(&key) {
            keys.push(key);
        }
    }
    if keys.is_empty() {
        return Err(FormErrors::one("people", translate("tick-none")));
    }
    Ok(keys)
}
