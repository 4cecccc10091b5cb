//! The table of the RPCs. [`service::rpcs!`] explains its rows.
//!
//! If a public RPC needs a credential, that is in its request.

use service::Caller;
use tonic::Request;

use crate::{
    Identity,
    accounts::{email_changes, password_resets, users, verifications},
    authentication::{device_logins, factors, sessions, sign_in, sign_in_history},
    clients::{api_credentials, openid, service_accounts, sign_up},
    data_care::{copies, purge, resource_keys},
    error::Error,
    foundation::{
        device::{Device, network::ClientNetwork},
        keys, links,
        security_log::Addresses,
    },
    sso_and_scim::{
        directories, directory_conflicts, linked_identities, scim_provisioning, social_providers,
        work_domains,
    },
};

/// The largest SCIM body, with room for the path and the query.
const SCIM_REQUEST_BYTES: usize = scim::MAX_BODY_BYTES + 256 * 1024;

service::rpcs! {
    for Identity;

    ApiCredentialService {
        create_api_credential => api_credentials::create::create;
        list_api_credentials => api_credentials::list::list;
        rotate_api_credential_secret => api_credentials::rotate_secret::rotate_secret;
        delete_api_credential => api_credentials::delete::delete;
    }

    // The released name for emailed links.
    ChallengeService {
        propose_name => users::propose_name::propose_name;
        propose_phone_update => users::propose_phone_update::propose_phone_update;
        propose_factor_reset => factors::propose_reset::propose_reset;
        list_email_changes => email_changes::list::list;
        resend_email_change => email_changes::resend::resend;
        cancel_email_change => email_changes::cancel::cancel;
        replace_email => email_changes::replace::replace(network());
        request_email_change => email_changes::request::request(network());
        confirm_email => email_changes::confirm::confirm;
        #[public] request_password_reset => password_resets::request::request(Device::of(device));
        #[public] inspect_challenge_link => links::inspect::inspect;
        #[public] reset_password => password_resets::reset_password::reset_password(Device::of(device));
        #[public] request_sign_up => sign_up::request::request(Device::of(device));
        #[public] complete_sign_up => sign_up::complete::complete(Device::of(device));
        #[public] confirm_name => users::confirm_name::confirm_name;
        #[public] undo_email_change => email_changes::undo::undo;
    }

    CopyService {
        export_account_usage => copies::export_account_usage;
        export_user_ids => copies::export_user_ids;
        export_directories => copies::export_directories;
        repeat_suspension => copies::repeat_suspension;
        claim_erasure => users::removal::erasure_queue::claim;
        finish_erasure => users::removal::erasure_queue::finish;
    }

    DeviceLoginService {
        get_device_login => device_logins::get::get;
        approve_device_login => device_logins::approve::approve;
        deny_device_login => device_logins::deny::deny;
        #[public] start_device_login => device_logins::start::start(network());
        #[public] finish_device_login => device_logins::finish::finish;
    }

    DirectoryService(api::MAX_SAML_FORM_BYTES) {
        create_directory => directories::create::create;
        get_directory => directories::get::get;
        create_directory_draft => directories::create::create_draft;
        list_directories => directories::list::list;
        update_directory => directories::update::update;
        activate_directory => directories::activate::activate;
        verify_directory_domain => work_domains::verify::verify;
        list_directory_conflicts => directory_conflicts::list::list;
        resolve_directory_conflict => directory_conflicts::resolve::resolve;
        list_work_domains => work_domains::list::list;
        release_work_domain => work_domains::release::release;
        list_vouchable_accounts => directory_conflicts::list_vouchable::list_vouchable;
        vouch_for_accounts => directory_conflicts::vouch::vouch;
        delete_directory => directories::delete::delete;
        check_directory => directories::check::check;
        remove_directory_identity => directory_conflicts::remove_identity::remove_identity;
        search_directories => directories::ldap::search::search;
        #[public] find_directory => directories::find::find;
        #[public] begin_directory_sign_in => directories::begin_sign_in::begin_sign_in(optional_caller(), Device::of(device));
        #[public] receive_saml_response => directories::saml_provider::receive_response::receive_response;
        #[public] finish_directory_sign_in => directories::finish_sign_in::finish_sign_in(Device::of(device));
    }

    FactorService {
        begin_factor_challenge => sign_in::begin_challenge::begin_challenge;
        list_factors => factors::list::list;
        remove_factor => factors::remove::remove;
        renew_recovery_codes => factors::renew_recovery_codes::renew_recovery_codes;
        request_factor_reset => factors::request_reset::request_reset;
        #[public] begin_link_challenge => sign_in::begin_link_challenge::begin_link_challenge;
        #[public] get_factor_challenge => sign_in::get_challenge::get_challenge;
        #[public] send_factor_code => sign_in::send_code::send_code;
        #[public] prepare_passkey => sign_in::prepare_passkey::prepare_passkey(Device::of(device));
        #[public] answer_factor_challenge => sign_in::answer_challenge::answer_challenge(Device::of(device));
        #[public] complete_factor_challenge => directories::complete_challenge::complete_challenge(Device::of(device));
        #[public] cancel_factor_reset => factors::cancel_reset::cancel_reset(optional_caller());
    }

    KeyService {
        #[public] get_key_set => keys::get_set::get_set;
    }

    LinkedIdentityService {
        remove_linked_identity => linked_identities::remove::remove(Device::of(device));
        #[public] begin_social_sign_in => linked_identities::begin_sign_in::begin_sign_in(optional_caller(), Device::of(device));
        #[public] finish_social_sign_in => linked_identities::finish_sign_in::finish_sign_in(Device::of(device));
        #[public] confirm_social_sign_in => linked_identities::confirm_sign_in::confirm_sign_in(Device::of(device));
    }

    OpenIdService {
        batch_get_user_info => openid::get_user_info::get_user_info_batch;
        exchange_access_token => openid::exchange_access_token::exchange_access_token;
        preview_sign_in => openid::preview_sign_in::preview_sign_in;
        check_confirmation => openid::check_confirmation::check_confirmation;
        batch_introspect_tokens => openid::introspect::introspect_batch;
        #[public] authorise => openid::authorise::authorise(optional_caller(), peer_ip());
        #[public] start_device_authorisation => openid::authorise::device_grant::start(ClientNetwork::of(ip_address), Addresses::of());
        find_device_authorisation => openid::authorise::device_grant::find;
        deny_device_authorisation => openid::authorise::device_grant::deny;
        #[public] issue_tokens => openid::issue_tokens::issue_tokens(Addresses::of());
        #[public] get_user_info => openid::get_user_info::get_user_info;
        #[public] introspect_token => openid::introspect::introspect(Addresses::of());
        #[public] revoke_token => openid::revoke::revoke(Addresses::of());
        #[public] check_logout => openid::check_logout::check_logout(optional_caller());
        #[public] list_id_token_keys => openid::list_keys::list_keys;
    }

    PurgeService {
        purge_organisations => purge::purge_organisations;
        purge_account => purge::purge_account;
    }

    ResourceKeyService {
        list_resource_keys => resource_keys::list;
        adopt_resource => resource_keys::adopt;
        rotate_resource_secrets => resource_keys::rotate_secrets;
    }

    ScimService(SCIM_REQUEST_BYTES) {
        rotate_scim_token => scim_provisioning::rotate_token::rotate_token;
        revoke_scim_tokens => scim_provisioning::revoke_tokens::revoke_tokens;
        get_scim_status => scim_provisioning::get_status::get_status;
        #[public] check_scim_token => scim_provisioning::check_token::check_token;
        #[public] answer_scim_request => scim_provisioning::answer_request::answer_request(Addresses::of());
    }

    ServiceAccountService {
        create_service_account => service_accounts::create::create;
        reserve_client_id => service_accounts::reserve_client_id::reserve_client_id;
        get_service_account => service_accounts::get::get;
        list_service_accounts => service_accounts::list::list;
        rotate_service_account_secret => service_accounts::rotate_secret::rotate_secret;
        update_service_account => service_accounts::update::update;
        set_service_account_scopes => service_accounts::set_scopes::set_scopes;
        set_service_account_workload => service_accounts::set_workload::set_workload;
        delete_service_account => service_accounts::delete::delete;
        #[public] issue_service_token => service_accounts::issue_token::issue_token(Addresses::of());
    }

    SessionService {
        revoke_current_session => sessions::revoke_current::revoke_current;
        check_recent_sign_in => sign_in::check_recent::check_recent;
        list_sessions => sessions::list::list;
        list_sign_ins => sign_in_history::list::list;
        count_sign_ins => sign_in_history::count::count_sign_ins;
        revoke_session => sessions::revoke::revoke;
        revoke_other_sessions => sessions::revoke_others::revoke_others;
        revoke_user_sessions => sessions::revoke_of_user::revoke_of_user;
        check_session => sessions::check::check;
        #[public] create_session => sign_in::create_session::create_session(Device::of(device));
        #[public] refresh_session => sign_in::refresh_session::refresh_session;
        #[public] revoke_refresh_token => sessions::revoke_by_token::revoke_by_token;
    }

    SocialProviderService {
        create_social_provider => social_providers::create::create;
        get_social_provider => social_providers::get::get;
        list_social_providers => social_providers::list::list;
        update_social_provider => social_providers::update::update;
        activate_social_provider => social_providers::activate::activate;
        delete_social_provider => social_providers::delete::delete;
        check_social_provider => social_providers::check::check;
        begin_social_provider_trial => social_providers::begin_trial::begin_trial;
    }

    UserService {
        get_current_user => users::get_current::get_current;
        get_user => users::get::get;
        batch_get_users => users::get::get_many;
        create_invited_user => users::create_invited::create_invited;
        rename_invited_user => users::rename_invited::rename_invited;
        batch_create_invited_users => users::create_invited::create_many;
        list_users => users::list::list;
        get_sign_in_status => users::get_sign_in_status::get_sign_in_status;
        unlock_user => users::unlock::unlock;
        send_password_reset => password_resets::send::send;
        update_user => users::update::update(network());
        change_password => users::change_password::change_password(network());
        suspend_user => users::suspend::suspend;
        resume_user => users::resume::resume;
        get_account_mail => users::get_mail::get_mail;
        erase_user => users::removal::erase::erase(network());
        erase_invitee => users::removal::erase_invitee::erase_invitee;
        decide_email_dispute => email_changes::decide_dispute::decide_dispute;
        dispose_unused_users => users::removal::unused_accounts::dispose_unused;
        #[public] enrol_user => users::enrol::enrol(Device::of(device));
    }

    VerificationService {
        send_verification_code => verifications::send_code::send_code;
        check_verification_code => verifications::check_code::check_code;
        create_registration => verifications::create_registration::create_registration;
        get_registration => verifications::get_registration::get_registration;
        #[public] confirm_registration => verifications::confirm_registration::confirm_registration;
    }
}

/// Returns the caller of a public RPC, if it has a valid token and is not an application.
fn optional_caller<T>(request: &Request<T>) -> Result<Option<Caller>, Error> {
    Ok(Caller::of(request).ok())
}

/// Returns the address from which the caller has connected.
fn peer_ip<T>(request: &Request<T>) -> Result<Option<std::net::IpAddr>, Error> {
    Ok(request.remote_addr().map(|address| address.ip()))
}

/// Returns the network from which the caller has connected.
fn network<T>(request: &Request<T>) -> Result<ClientNetwork, Error> {
    ClientNetwork::of(request, "")
}
