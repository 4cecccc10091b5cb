use std::{
    env, fs,
    net::TcpListener,
    path::PathBuf,
    process::{Child, Command, Stdio},
};

use tempfile::TempDir;
use tokio::net::TcpStream;

use crate::{certificates::FIRST, eventually};

/// A private `slapd` with people in it. Only its reading account sees them. It ends when it is dropped.
pub struct LdapServer {
    /// Its URL for plain connections and StartTLS.
    pub url: String,
    /// Its URL for TLS. [`FIRST`] has the authority.
    pub tls_url: String,
    process: Child,
    _folder: TempDir,
}

/// A person in an [`LdapServer`].
pub struct LdapPerson {
    /// The user name.
    pub uid: String,
    /// The first name and the last name, with a space between them.
    pub name: String,
    /// The mail address.
    pub mail: String,
}

impl LdapPerson {
    /// Creates a person.
    pub fn new(uid: &str, name: &str, mail: &str) -> Self {
        Self { uid: uid.to_owned(), name: name.to_owned(), mail: mail.to_owned() }
    }
}

impl LdapServer {
    /// The entry below which the people are.
    pub const BASE: &str = "dc=example";
    /// The account that reads.
    pub const BIND_NAME: &str = "cn=usher,dc=example";
    /// The password of that account, and of every person.
    pub const PASSWORD: &str = "a reader's long password";

    /// Starts a server on free ports, and waits until it listens.
    ///
    /// # Panics
    ///
    /// `slapd` is not on the path.
    pub async fn start(people: &[LdapPerson]) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let [certificate, key, _] = FIRST.write(folder.path()).map(|it| it.display().to_string());
        let data = folder.path().display();
        let base = Self::BASE;
        let name = Self::BIND_NAME;
        let password = Self::PASSWORD;
        let schema_folder = schema_folder().expect("slapd on the path, and its schemas");
        let schemas = ["core", "cosine", "inetorgperson"]
            .map(|it| format!("include \"{}/{it}.schema\"\n", schema_folder.display()))
            .concat();
        let configuration = format!(
            "{schemas}moduleload back_mdb\nTLSCertificateFile {certificate}\nTLSCertificateKeyFile {key}\n\
             database mdb\nsuffix {base}\nrootdn {name}\nrootpw \"{password}\"\ndirectory {data}\ndbnosync\n\
             access to * by users read by anonymous auth\n"
        );
        let mut entries = format!("dn: {base}\nobjectClass: domain\ndc: example\n");
        for LdapPerson { uid, name, mail } in people {
            let (first, last) = name.split_once(' ').expect("two names");
            entries += &format!(
                "\ndn: uid={uid},{base}\nobjectClass: inetOrgPerson\nuid: {uid}\ncn: {name}\ngivenName: {first}\nsn: {last}\nmail: {mail}\nuserPassword: {password}\n"
            );
        }
        fs::write(folder.path().join("slapd.conf"), configuration).expect("a file");
        fs::write(folder.path().join("people.ldif"), entries).expect("a file");
        let slapd = |arguments: &[&str]| {
            let mut command = Command::new("slapd");
            command
                .current_dir(folder.path())
                .args(arguments)
                .args(["-f", "slapd.conf"])
                .stdin(Stdio::null());
            command
        };
        let added = slapd(&["-T", "add", "-q", "-l", "people.ldif"]).output().expect("slapd");
        assert!(added.status.success(), "{}", String::from_utf8_lossy(&added.stderr));

        let [plain, tls] = [(); 2]
            .map(|()| TcpListener::bind("127.0.0.1:0").expect("a port"))
            .map(|it| it.local_addr().expect("its address"));
        let url = format!("ldap://{plain}");
        let tls_url = format!("ldaps://{tls}");
        let process =
            slapd(&["-d", "0", "-h", &format!("{url} {tls_url}")]).spawn().expect("slapd");
        let server = Self { url, tls_url, process, _folder: folder };
        eventually("slapd", async || TcpStream::connect(tls).await.ok()).await;
        server
    }
}

/// Returns the folder with OpenLDAP's schemas, in the nearest `etc` above `slapd`.
fn schema_folder() -> Option<PathBuf> {
    let path = env::var_os("PATH")?;
    let slapd = env::split_paths(&path).find_map(|it| fs::canonicalize(it.join("slapd")).ok())?;
    slapd
        .ancestors()
        .flat_map(|root| ["openldap", "ldap"].map(|it| root.join("etc").join(it).join("schema")))
        .find(|it| it.join("core.schema").is_file())
}

impl Drop for LdapServer {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
