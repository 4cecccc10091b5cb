//! No form proposes a role just because it comes first in a list.

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
};

#[tokio::test]
async fn the_holders_of_a_deleted_role_get_no_replacement_that_nobody_chose() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "roles.manage", "applications.manage"]);
    double.roles_are(&["other", "user"]);
    for path in ["settings/roles/r1", "applications/a1/roles/r1"] {
        let page = browse_signed_in(&double.gateway, &format!("/organisations/o1/{path}")).await;
        page.says("<option value=\"\">Nothing, because nobody has it</option>");
        page.does_not_say(" selected>");
    }
}

#[tokio::test]
async fn a_grant_to_several_members_proposes_only_the_default_role() {
    let double = Double::start().await;
    let form = "application=a1&ticked=01890a5d-ac96-774b-bcce-b302099a8057";
    let ask = || submit_signed_in(&double.gateway, "/organisations/o1/members", form);
    double.roles_are(&["head", "teacher"]);
    ask().await.says("name=\"grant\" value=\"teacher\" checked");
    double.roles_are(&["head"]);
    ask().await.says("name=\"grant\" value=\"head\">");
    ask().await.does_not_say("grant-error");
    let unanswered = format!("{form}&is_answer=yes");
    let again = submit_signed_in(&double.gateway, "/organisations/o1/members", &unanswered).await;
    again.says("id=\"grant-error\"");
}
