use askama::Template;
use gateway_web::markup_with;

/// The progress of an enrolment that has several steps.
#[derive(Template)]
#[template(path = "invitation/steps.html")]
pub(crate) struct Steps {
    /// The first step is 1.
    pub current: usize,
    pub count: usize,
}

impl Steps {
    /// Says "Step 2 of 3".
    pub fn words(&self) -> String {
        markup_with("join-step", self.count, &[("step", &self.current.to_string())])
    }

    /// Says for each step whether the person has reached it.
    fn bars(&self) -> impl Iterator<Item = bool> {
        (1..=self.count).map(|step| step <= self.current)
    }
}
