//! A headless Chromium and its driver, on free ports and with a fresh profile.

use std::io::{BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

use serde_json::{Map, Value, json};

/// Runs the driver `$1` until standard input is closed, then ends its own process group, with the browser, and removes the profile
/// `$2`. So nothing is left however the tests end.
const SUPERVISOR: &str = r#"
mkdir -p "$2"
"$1" --port=0 &
exec >/dev/null
read -r _
trap '' TERM
kill 0
for attempt in 1 2 3 4 5; do sleep 1; rm -rf "$2" && break; done
"#;

/// Attempts to start the driver on a free port.
const STARTS_MAX: u32 = 5;

/// A running driver and the profile of its browser. Both end when it is dropped, or with this process.
pub struct Chromium {
    supervisor: Child,
    /// Kept open: the driver ends if it cannot write.
    _output: BufReader<ChildStdout>,
    port: u16,
    profile: PathBuf,
}

impl Chromium {
    /// Starts the driver on a free port. The browser starts with the first session.
    pub fn start() -> Self {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let command = std::env::var("CHROMEDRIVER").unwrap_or_else(|_| "chromedriver".into());
        // The driver chooses a port that is free for IPv6 and ends if it is in use for IPv4; then it is started again.
        let mut message = String::new();
        for _ in 0..STARTS_MAX {
            let number = COUNT.fetch_add(1, Ordering::Relaxed);
            let profile = std::env::temp_dir().join(format!("crashpoint-browser-{}-{number}", std::process::id()));
            let mut supervisor = Command::new("sh")
                .args(["-c", SUPERVISOR, "sh", &command])
                .arg(&profile)
                .process_group(0)
                .stdin(Stdio::piped())
                .stdout(Stdio::piped())
                .stderr(Stdio::null())
                .spawn()
                .expect("a shell");
            let mut output = BufReader::new(supervisor.stdout.take().expect("standard output is piped"));
            match read_port(&mut output) {
                Ok(port) => {
                    return Self {
                        supervisor,
                        _output: output,
                        port,
                        profile,
                    };
                }
                Err(output_text) => {
                    let _ = supervisor.wait();
                    message = output_text;
                }
            }
        }
        panic!(
            "{command} reported no port after {STARTS_MAX} starts (`make test-browser` installs it); its last message: {message}"
        );
    }

    pub fn address(&self) -> String {
        format!("http://127.0.0.1:{}", self.port)
    }

    /// Capabilities of a session: browser, profile, American English, console messages.
    pub fn capabilities(&self) -> Map<String, Value> {
        let mut options = json!({ "args": [
            "--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--disable-dev-shm-usage",
            "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--force-device-scale-factor=1", "--font-render-hinting=none",
            // Each of these starts processes that no test uses.
            "--disable-features=SpareRendererForSitePerProcess,WebUIOmniboxPopup,WebUIOmniboxAimPopup",
            "--lang=en-US", "--accept-lang=en-US",
            format!("--user-data-dir={}", self.profile.display()),
        ]});
        if let Ok(binary) = std::env::var("CHROME") {
            options["binary"] = binary.into();
        }
        Map::from_iter([
            ("browserName".into(), "chrome".into()),
            ("goog:chromeOptions".into(), options),
            ("goog:loggingPrefs".into(), json!({ "browser": "ALL" })),
        ])
    }
}

impl Drop for Chromium {
    fn drop(&mut self) {
        // Waiting closes its standard input.
        let _ = self.supervisor.wait();
    }
}

/// Reads the port from "ChromeDriver was started successfully on port 40213." Errors: any other output.
fn read_port(output: &mut BufReader<ChildStdout>) -> Result<u16, String> {
    let mut message = String::new();
    while output.read_line(&mut message).expect("the driver's output is readable") > 0 {
        let port = message
            .rsplit_once("successfully on port ")
            .and_then(|(_, rest)| rest.trim().trim_end_matches('.').parse().ok());
        if let Some(port) = port {
            return Ok(port);
        }
    }
    Err(message)
}
