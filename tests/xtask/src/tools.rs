//! The servers and tools that a test can name in its `#[ignore]` reason, and `cargo xtask tools`.

mod source;

use std::{
    collections::BTreeSet,
    ffi::OsString,
    process::{Command, ExitCode},
};

use anyhow::{Context, Result, ensure};
use source::Source::{self, Keycloak, LastRelease, NodeModules, Npm, OnPath, PyPi};

use crate::{
    programs::{
        EPMD, Installation, MAVEN, NEXTEST, NPM, PATRONI, PIP, POSTGRES, PYTHON, Program, RABBITMQ,
        RABBITMQ_SERVER, REDIS, search_path,
    },
    servers::Kind,
};

/// The driver finds its browser by itself.
const CHROMEDRIVER: Program =
    Program::new("chromedriver").debian("chromium chromium-driver fonts-dejavu-core");
const CURL: Program = Program::new("curl").conda("curl=8").debian("curl");
const H2LOAD: Program = Program::new("h2load").debian("nghttp2-client");
const JDK: Program = Program::new("javac").debian("default-jdk-headless");
const JQ: Program = Program::new("jq").conda("jq=1.8").debian("jq");
const OAUTH2_PROXY: Program = Program::new("oauth2-proxy").conda("oauth2-proxy=7.15.1");
const OPENSSL: Program = Program::new("openssl").conda("openssl=3").debian("openssl");
const PHP: Program = Program::new("php").debian("php-cli");
const PROMETHEUS: Program =
    Program::new("prometheus").conda("prometheus=2.34.0").debian("prometheus");
/// Debian puts nothing of it on the path. `php-cgi` fulfils its dependency on PHP, which would otherwise install Apache.
const SIMPLESAMLPHP: Program = Program::new("/usr/share/simplesamlphp/bin/console")
    .debian("simplesamlphp php-cgi php-xml php-mbstring");
/// The package `openldap` of conda-forge has only the clients.
const SLAPD: Program = Program::new("slapd").debian("slapd");

const TOOLS: &[Tool] = &[
    Tool::new("nextest", Scope::Main, &[NEXTEST]),
    Tool::new("PostgreSQL", Scope::Main, &[POSTGRES]),
    Tool::new("RabbitMQ", Scope::Main, &[RABBITMQ, EPMD])
        .with(&[(RABBITMQ_SERVER, OnPath(RABBITMQ))]),
    Tool::new("Redis", Scope::Main, &[REDIS]),
    Tool::new("Chromium", Scope::Main, &[CHROMEDRIVER, NPM]).with(&[
        ("USHER_TEST_CHROMEDRIVER", OnPath(CHROMEDRIVER)),
        ("USHER_TEST_AXE", Npm("axe-core", "4.14.2", "axe.min.js")),
    ]),
    Tool::new("curl", Scope::Main, &[CURL]),
    Tool::new("jq", Scope::Main, &[JQ]),
    Tool::new("Python", Scope::Main, &[PYTHON]),
    Tool::new("pytest", Scope::Main, &[PYTHON, PIP])
        .with(&[("USHER_TEST_PYTEST", PyPi("pytest", "9.2.0", &[]))]),
    Tool::new("idpyoidc", Scope::Main, &[PYTHON, PIP])
        .with(&[("USHER_TEST_IDPYOIDC", PyPi("idpyoidc", "5.0.0", &[]))]),
    Tool::new("openid-client", Scope::Long, &[NPM])
        .with(&[("USHER_TEST_OPENID_CLIENT", Npm("openid-client", "6.9.1", "build/index.js"))]),
    Tool::new("HAProxy", Scope::Long, &[Program::new("haproxy").debian("haproxy")]),
    Tool::new("nginx", Scope::Long, &[Program::new("nginx").conda("nginx=1").debian("nginx")]),
    Tool::new("PgBouncer", Scope::Long, &[Program::new("pgbouncer").debian("pgbouncer")]),
    Tool::new("dnsmasq", Scope::Long, &[Program::new("dnsmasq").debian("dnsmasq-base")]),
    Tool::new("slapd", Scope::Long, &[SLAPD]),
    Tool::new("Prometheus", Scope::Long, &[PROMETHEUS]),
    Tool::new("faketime", Scope::Long, &[Program::new("faketime").debian("faketime")]),
    Tool::new("dpkg-dev", Scope::Long, &[Program::new("dpkg-shlibdeps").debian("dpkg-dev")]),
    Tool::new("prlimit", Scope::Long, &[Program::new("prlimit").debian("util-linux")]),
    Tool::new(
        "xmlsec1",
        Scope::Long,
        &[
            Program::new("xmlsec1").debian("xmlsec1"),
            Program::new("xmllint").debian("libxml2-utils"),
        ],
    ),
    // Its checks also depend on its client and its models.
    Tool::new("scim2-tester", Scope::Long, &[PYTHON, PIP]).with(&[(
        "USHER_TEST_SCIM_TESTER",
        PyPi("scim2-tester", "0.6.5", &["scim2-client[httpx2]==0.14.1", "scim2-models==0.12.7"]),
    )]),
    Tool::new("oauth2-proxy", Scope::Clients, &[OAUTH2_PROXY])
        .with(&[("USHER_TEST_OAUTH2_PROXY", OnPath(OAUTH2_PROXY))]),
    Tool::new("Authlib", Scope::Clients, &[PYTHON, PIP]).with(&[(
        "USHER_TEST_AUTHLIB",
        PyPi("authlib", "1.10.0", &["flask==3.1.3", "requests==2.34.2"]),
    )]),
    Tool::new("django-allauth", Scope::Clients, &[PYTHON, PIP]).with(&[(
        "USHER_TEST_ALLAUTH",
        PyPi("django-allauth", "65.25.0", &["django-allauth[socialaccount]", "django==6.1.4"]),
    )]),
    Tool::new("Auth.js", Scope::Clients, &[NPM])
        .with(&[("USHER_TEST_AUTHJS", NodeModules("@auth/express", "0.12.3", &["express@5.3.0"]))]),
    Tool::new("Next.js", Scope::Clients, &[NPM]).with(&[(
        "USHER_TEST_NEXTJS",
        NodeModules(
            "next",
            "16.5.3",
            &["next-auth@5.0.0-beta.32", "react@19.3.1", "react-dom@19.3.1"],
        ),
    )]),
    Tool::new("grpc-js", Scope::Clients, &[NPM]).with(&[(
        "USHER_TEST_GRPC_JS",
        NodeModules("@grpc/grpc-js", "1.14.7", &["@grpc/proto-loader@0.8.1"]),
    )]),
    Tool::new("oidc-client-ts", Scope::Clients, &[NPM]).with(&[(
        "USHER_TEST_OIDC_CLIENT_TS",
        Npm("oidc-client-ts", "3.5.0", "dist/browser/oidc-client-ts.js"),
    )]),
    Tool::new("jose", Scope::Clients, &[NPM])
        .with(&[("USHER_TEST_JOSE", Npm("jose", "6.3.3", "dist/webapi/index.js"))]),
    Tool::new("express-oauth2-jwt-bearer", Scope::Clients, &[NPM]).with(&[(
        "USHER_TEST_EXPRESS_BEARER",
        NodeModules(
            "express-oauth2-jwt-bearer",
            "1.11.0",
            &["express@5.3.0", "jose@6.3.3", "openid-client@6.9.1"],
        ),
    )]),
    Tool::new("MCP", Scope::Clients, &[NPM]).with(&[(
        "USHER_TEST_MCP",
        NodeModules(
            "@modelcontextprotocol/client",
            "2.6.0",
            &[
                "@modelcontextprotocol/server@2.6.0",
                "@modelcontextprotocol/express@2.0.3",
                "@modelcontextprotocol/node@2.1.3",
                "express@5.3.0",
                "jose@6.3.3",
            ],
        ),
    )]),
    Tool::new("generators", Scope::Clients, &[Program::new("go"), JDK, MAVEN, NPM, PYTHON]),
    // Its test builds `usher-client` and all its dependencies a second time.
    Tool::new("git", Scope::Clients, &[Program::new("git").debian("git")]),
    Tool::new("Keycloak", Scope::Directories, &[JDK, MAVEN])
        .with(&[("USHER_TEST_KEYCLOAK", Keycloak("26.7.3"))]),
    Tool::new("SimpleSAMLphp", Scope::Directories, &[PHP, SIMPLESAMLPHP]),
    Tool::new("the last release", Scope::Release, &[])
        .with(&[("USHER_TEST_LAST_RELEASE", LastRelease)]),
    Tool::new("OpenSSL", Scope::NoTests, &[OPENSSL]),
    Tool::new("Patroni", Scope::NoTests, &[PATRONI]),
    Tool::new("h2load", Scope::NoTests, &[H2LOAD]),
    Tool::new("wrk", Scope::NoTests, &[Program::new("wrk").debian("wrk")]),
    Tool::new("better-auth", Scope::NoTests, &[NPM]).with(&[(
        "USHER_TEST_BETTER_AUTH",
        NodeModules("better-auth", "1.7.30", &["pg@8.23.1", "nodemailer@11.4.1"]),
    )]),
];

/// Runs `cargo xtask tools`: installs the tools of the main suite.
///
/// # Errors
///
/// A tool is missing, and cannot be installed.
pub fn run(may_use_apt: bool) -> Result<ExitCode> {
    Tools::up_to(Scope::Main).provide(may_use_apt).map(|_| ExitCode::SUCCESS)
}

/// The tests that may use a tool. They may also use the tools of all earlier scopes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scope {
    Main,
    Long,
    /// The tests of `cargo xtask clients`, whose tools are large.
    Clients,
    /// The tests of `cargo xtask directories`, whose tools are large.
    Directories,
    /// The tests that run the last release's program, which takes long to build.
    Release,
    /// Only `cargo xtask bench` or `cargo xtask faults` uses the tool.
    NoTests,
}

/// The environment variables from which the tests know their tools.
pub(crate) type Variables = Vec<(&'static str, OsString)>;

/// A set of servers and tools.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tools(BTreeSet<&'static str>);

impl Tools {
    /// Returns the tools with these names, or an error if one is unknown.
    pub fn named<'a>(names: impl IntoIterator<Item = &'a str>) -> Result<Self> {
        let known = |name| {
            let tool = TOOLS.iter().find(|it| it.name == name);
            tool.map(|it| it.name).with_context(|| format!("`{name}` is not in {}", file!()))
        };
        names.into_iter().map(known).collect::<Result<_>>().map(Self)
    }

    /// Returns all tools that the tests of a scope may use.
    pub fn up_to(scope: Scope) -> Self {
        Self(TOOLS.iter().filter(|it| it.scope <= scope).map(|it| it.name).collect())
    }

    pub fn add(&mut self, others: &Self) {
        self.0.extend(&others.0);
    }

    pub fn without(mut self, name: &str) -> Self {
        self.0.remove(name);
        self
    }

    pub fn has(&self, name: &str) -> bool {
        self.0.contains(name)
    }

    /// Returns the first scope that has all these tools.
    pub fn scope(&self) -> Scope {
        self.iter().map(|it| it.scope).max().unwrap_or(Scope::Main)
    }

    /// Returns the servers that must run before the tests start.
    pub fn servers(&self) -> Vec<Kind> {
        Kind::ALL.into_iter().filter(|it| self.has(&it.to_string())).collect()
    }

    /// Returns the packages to install, or an error with the command that the user must run.
    pub fn check(&self, may_use_apt: bool) -> Result<Installation> {
        Installation::of(self.iter().flat_map(|it| it.programs).copied(), may_use_apt)
    }

    /// Installs the missing tools.
    pub fn provide(&self, may_use_apt: bool) -> Result<Variables> {
        self.check(may_use_apt)?.run()?;
        if self.has("MCP") {
            let node = Command::new(Program::new("node").path()?).arg("--version").output()?;
            require_node_for_mcp(String::from_utf8_lossy(&node.stdout).trim())?;
        }
        let mut variables = vec![("PATH", search_path()?)];
        for (name, source) in self.iter().flat_map(|it| it.variables) {
            variables.push((name, source.provide()?.into()));
        }
        Ok(variables)
    }

    fn iter(&self) -> impl Iterator<Item = &'static Tool> {
        TOOLS.iter().filter(|it| self.has(it.name))
    }
}

fn require_node_for_mcp(version: &str) -> Result<()> {
    let major = version.split(['v', '.']).find_map(|it| it.parse::<u32>().ok());
    ensure!(
        major >= Some(20),
        "the MCP test needs Node.js 20 or later, but the path has {version}"
    );
    Ok(())
}

struct Tool {
    name: &'static str,
    scope: Scope,
    programs: &'static [Program],
    variables: &'static [(&'static str, Source)],
}

impl Tool {
    const fn new(name: &'static str, scope: Scope, programs: &'static [Program]) -> Self {
        Self { name, scope, programs, variables: &[] }
    }

    const fn with(self, variables: &'static [(&'static str, Source)]) -> Self {
        Self { variables, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_before_20_is_refused_for_mcp() {
        assert!(require_node_for_mcp("v18.20.4").is_err());
        assert!(require_node_for_mcp("v20.0.0").is_ok());
    }
}
