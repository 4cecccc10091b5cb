//! People use Usher with a browser that runs no JavaScript. axe looks for barriers on every page.

mod accounts;
mod administrator;
mod application;
mod browser;
mod clients;
mod directory;
mod example;
mod factor_matrix;
mod factors;
mod frame;
mod imports;
mod invited;
mod inviting;
mod keycloak;
mod look;
mod members;
mod openid;
mod pages;
mod portals;
mod registered;
mod requests;
mod settings;
mod staff;
mod trusts;
mod ways;
mod week;
