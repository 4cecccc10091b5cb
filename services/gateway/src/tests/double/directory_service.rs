//! The directories of the test double. It only answers: the stories test what these calls do.

use api::identity::v1::{directory_service_server::DirectoryService, *};
use tonic::{Request, Response, Status};

use super::{FakeServices, answering};

answering!(DirectoryService {
    create_directory(CreateDirectoryRequest) -> CreateDirectoryResponse =
        CreateDirectoryResponse { directory: Some(Default::default()) };
    get_directory(GetDirectoryRequest) -> GetDirectoryResponse =
        GetDirectoryResponse { directory: Some(Default::default()) };
    update_directory(UpdateDirectoryRequest) -> UpdateDirectoryResponse =
        UpdateDirectoryResponse { directory: Some(Default::default()) };
    search_directories(SearchDirectoriesRequest) -> SearchDirectoriesResponse =
        SearchDirectoriesResponse::default();
    list_directories(ListDirectoriesRequest) -> ListDirectoriesResponse =
        ListDirectoriesResponse::default();
    check_directory(CheckDirectoryRequest) -> CheckDirectoryResponse =
        CheckDirectoryResponse::default();
});
