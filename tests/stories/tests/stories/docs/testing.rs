//! Runs the manual's pytest example as it stands.

use std::{env, fs};

use tokio::process::Command;

use super::root;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Python, pytest: cargo xtask test"]
async fn the_pytest_example_passes() {
    let folder = tempfile::tempdir().unwrap();
    for name in ["fixtures.toml", "conftest.py", "test_invitations.py", "test_sign_in.py"] {
        let example = root().join("deploy/examples/pytest").join(name);
        fs::copy(example, folder.path().join(name)).unwrap();
    }
    let mut path = vec![stories::binary().parent().unwrap().to_owned()];
    path.extend(env::split_paths(&env::var_os("PATH").unwrap()));
    let packages = env::var_os("USHER_TEST_PYTEST").expect("`cargo xtask test` provides pytest");

    let mut pytest = Command::new("python3");
    pytest.args(["-m", "pytest", "--basetemp", "temporary"]).current_dir(folder.path());
    pytest.env("PATH", env::join_paths(path).unwrap()).env("PYTHONPATH", packages);
    pytest.env("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1").env("no_proxy", "*");
    pytest.env("FAULT_OFF", testkit::guards_off());
    let ran = pytest.output().await.unwrap();

    let printed = [ran.stdout, ran.stderr].concat();
    assert!(ran.status.success(), "{}", String::from_utf8_lossy(&printed));
}
