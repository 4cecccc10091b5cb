//! The directories of the test double. It only answers: the stories test what these calls do.

use api::identity::v1::{directory_service_server::DirectoryService, *};
use tonic::{Request, Response, Status};

use super::{FakeServices, answering};

answering!(DirectoryService as services {
    create_directory(CreateDirectoryRequest) -> CreateDirectoryResponse =
        CreateDirectoryResponse { directory: services.directory() };
    create_directory_draft(CreateDirectoryDraftRequest) -> CreateDirectoryDraftResponse =
        CreateDirectoryDraftResponse { directory: services.directory() };
    find_directory(FindDirectoryRequest) -> FindDirectoryResponse =
        services.0.lock().unwrap().sign_in_options.clone();
    get_directory(GetDirectoryRequest) -> GetDirectoryResponse =
        GetDirectoryResponse { directory: services.directory() };
    update_directory(UpdateDirectoryRequest) -> UpdateDirectoryResponse =
        UpdateDirectoryResponse { directory: services.directory() };
    delete_directory(DeleteDirectoryRequest) -> DeleteDirectoryResponse =
        DeleteDirectoryResponse::default();
    search_directories(SearchDirectoriesRequest) -> SearchDirectoriesResponse =
        SearchDirectoriesResponse::default();
    list_directories(ListDirectoriesRequest) -> ListDirectoriesResponse = {
        let with_conflicts = services.kept::<ListDirectoriesRequest>().with_conflicts;
        let listed = services.directory().filter(|it| !with_conflicts || it.has_conflicts());
        ListDirectoriesResponse { directories: Vec::from_iter(listed), next_page_token: "p2".to_owned() }
    };
    activate_directory(ActivateDirectoryRequest) -> ActivateDirectoryResponse =
        ActivateDirectoryResponse { directory: services.directory() };
    verify_directory_domain(VerifyDirectoryDomainRequest) -> VerifyDirectoryDomainResponse =
        VerifyDirectoryDomainResponse { directory: services.directory() };
    list_directory_conflicts(ListDirectoryConflictsRequest) -> ListDirectoryConflictsResponse =
        services.0.lock().unwrap().conflicts.clone();
    resolve_directory_conflict(ResolveDirectoryConflictRequest) -> ResolveDirectoryConflictResponse =
        ResolveDirectoryConflictResponse {};
    list_vouchable_accounts(ListVouchableAccountsRequest) -> ListVouchableAccountsResponse =
        services.0.lock().unwrap().vouchable.clone();
    vouch_for_accounts(VouchForAccountsRequest) -> VouchForAccountsResponse = {
        let vouches = services.kept::<VouchForAccountsRequest>().vouches.into_iter();
        let outdated = vouches.filter(|vouch| vouch.etag == "old");
        VouchForAccountsResponse { skipped_user_ids: outdated.map(|vouch| vouch.user_id).collect() }
    };
    list_work_domains(ListWorkDomainsRequest) -> ListWorkDomainsResponse = ListWorkDomainsResponse {
        work_domains: vec![WorkDomain { domain: "former.example".to_owned() }],
        next_page_token: "w2".to_owned(),
    };
    release_work_domain(ReleaseWorkDomainRequest) -> ReleaseWorkDomainResponse =
        ReleaseWorkDomainResponse {};
    finish_directory_sign_in(FinishDirectorySignInRequest) -> FinishDirectorySignInResponse =
        FinishDirectorySignInResponse { failure: DirectoryFailure::OtherPerson.into(), ..Default::default() };
    receive_saml_response(ReceiveSamlResponseRequest) -> ReceiveSamlResponseResponse =
        ReceiveSamlResponseResponse::default();
    check_directory(CheckDirectoryRequest) -> CheckDirectoryResponse =
        CheckDirectoryResponse::default();
});
