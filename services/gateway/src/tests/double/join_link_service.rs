//! The join links of the test double.

use api::organisation::v1::{join_link_service_server::JoinLinkService, *};
use tonic::{Request, Response, Status};

use super::{FakeServices, answering};

fn link() -> Option<JoinLink> {
    Some(JoinLink {
        id: "j1".to_owned(),
        organisation_id: "o1".to_owned(),
        state: JoinLinkState::Active.into(),
        may_revoke: true,
        ..Default::default()
    })
}

fn joining() -> Option<DirectoryJoining> {
    Some(DirectoryJoining { etag: "v1".to_owned(), ..Default::default() })
}

answering!(JoinLinkService as services {
    get_directory_joining(GetDirectoryJoiningRequest) -> GetDirectoryJoiningResponse =
        GetDirectoryJoiningResponse { joining: joining() };
    set_directory_joining(SetDirectoryJoiningRequest) -> SetDirectoryJoiningResponse =
        SetDirectoryJoiningResponse { joining: joining() };
    create_join_link(CreateJoinLinkRequest) -> CreateJoinLinkResponse = CreateJoinLinkResponse { join_link: link() };
    get_join_link(GetJoinLinkRequest) -> GetJoinLinkResponse = GetJoinLinkResponse { join_link: link() };
    list_join_links(ListJoinLinksRequest) -> ListJoinLinksResponse = Default::default();
    revoke_join_link(RevokeJoinLinkRequest) -> RevokeJoinLinkResponse = RevokeJoinLinkResponse { join_link: link() };
    inspect_join_link(InspectJoinLinkRequest) -> InspectJoinLinkResponse = Default::default();
    use_join_link(UseJoinLinkRequest) -> UseJoinLinkResponse = Default::default();
});
