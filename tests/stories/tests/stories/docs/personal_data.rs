//! Generates the reference page about personal data from the services' declarations.

use testkit::docs::assert_generated;

use super::GENERATED;
use crate::personal_data::declaration::{Handling, entries};

const INTRODUCTION: &str = "\
The tables list the columns that hold personal data, whether [*Download my data*](../admin/account-recovery.md#download-personal-data) \
has them, and what [erasure](../admin/erasure.md) does within two hours. A period such as `audit_retention` is a [setting](settings.md).

Other rows name a person only by their account's identifier, with times, states, roles and languages. These can outlive \
an erasure. A suppression stays as a keyed hash, so that the address still gets no email.

An address counts as the person's since another account last provably had it. A later invitation whose unused account \
was removed may still have been for somebody else. Erasure clears it, and the download has it without names, \
institution, phone and message.

Erasure does not reach backups, sent emails or the copies that applications keep. Nor does it search texts about \
something else, even if the person wrote them: a message to another invitee, the reason for deciding another \
person's request, a template, a reply-to address, a key of `usher apply`, or the name of \
an organisation, group or file.

The built-in mailbox forgets the emails and SMS to the person. The copies of SQLite files that a migration makes are \
[deleted after 14 days](../operate/retention.md#files-of-usher-up).
";

#[test]
fn the_reference_lists_the_personal_data() {
    let mut page = format!("# Personal data\n\n{GENERATED}\n\n{INTRODUCTION}");
    for entries in entries().chunk_by(|one, next| one.service == next.service) {
        let title = entries[0].service.map_or("Every".to_owned(), |it| format!("The {it}"));
        page += &format!("\n## {title} service\n\n");
        page +=
            "| Table | Columns | Whose | Kept | Download | Erasure |\n|---|---|---|---|---|---|\n";
        for entry in entries {
            let Some(Handling { whose, kept, download, erasure }) = &entry.handling else {
                continue;
            };
            let table = &entry.table;
            let columns = entry.columns.join("`, `");
            page += &format!(
                "| `{table}` | `{columns}` | {whose} | {kept} | {download} | {erasure} |\n"
            );
        }
    }
    assert_generated("reference/personal-data.md", &page);
}
