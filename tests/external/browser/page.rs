//! A page in a browser. Input is in `gestures.rs`.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use fantoccini::wd::WebDriverCompatibleCommand;
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use tokio::runtime::Runtime;
use tokio::time::{sleep, timeout};

use crate::chromium::Chromium;
use crate::server;

/// Longest wait for a condition. A search for repairs takes over 15 s while a compiler has the cores.
const WAIT_MAX: Duration = Duration::from_secs(45);
/// Time limit of a test.
const TEST_LIMIT: Duration = Duration::from_secs(120);
/// Interval between two checks of a condition.
const POLL: Duration = Duration::from_millis(15);

/// A promise that changes are painted: fonts are loaded, and two frames have passed. Each frame follows a timer, because Yew continues a
/// long drawing in one.
pub const SETTLED: &str = "((frame) => document.fonts.ready.then(frame).then(frame))(
    () => new Promise((next) => setTimeout(() => requestAnimationFrame(next))))";

/// Browsers that no test uses at the moment. To start one takes longer than most tests.
static IDLE: Mutex<Vec<Browser>> = Mutex::new(Vec::new());

/// A page in a tab of its own. Its functions panic on errors.
pub struct Page {
    pub(crate) client: Client,
}

/// Runs a test in a new tab, with empty storage. A warning or error in the console fails the test. A failed test prints
/// the console and saves a screenshot to `CRASHPOINT_SHOTS`.
pub fn with_page<T>(test: impl AsyncFnOnce(&Page) -> T) -> T {
    with_broken_page(async |page| {
        let result = test(page).await;
        assert_eq!(page.console_errors().await, Vec::<String>::new(), "in the console");
        result
    })
}

/// Like [`with_page`], but allows console errors, for tests of a broken page.
pub fn with_broken_page<T>(test: impl AsyncFnOnce(&Page) -> T) -> T {
    let idle = IDLE.lock().expect("no test panics with this lock").pop();
    let browser = idle.unwrap_or_else(Browser::start);
    let Browser { runtime, page, .. } = &browser;
    let outcome = catch_unwind(AssertUnwindSafe(|| {
        runtime.block_on(async {
            timeout(TEST_LIMIT, test(page))
                .await
                .expect("the test to end within its time limit")
        })
    }));
    // The browser of a failed test may hang, so it is not used again.
    let result = outcome.unwrap_or_else(|panic| {
        let _ = runtime.block_on(async { timeout(WAIT_MAX, page.report()).await });
        resume_unwind(panic)
    });
    runtime.block_on(page.reset());
    IDLE.lock().expect("no test panics with this lock").push(browser);
    result
}

/// A browser with its session, which lives in this runtime.
struct Browser {
    page: Page,
    runtime: Runtime,
    _chromium: Chromium,
}

impl Browser {
    fn start() -> Self {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .expect("a runtime");
        let chromium = Chromium::start();
        Self {
            page: runtime.block_on(Page::connect(&chromium)),
            runtime,
            _chromium: chromium,
        }
    }
}

/// Command of the DevTools protocol, <https://chromedevtools.github.io/devtools-protocol/>, or of the driver.
#[derive(Debug)]
struct DriverCommand {
    path: &'static str,
    body: Value,
}

impl WebDriverCompatibleCommand for DriverCommand {
    fn endpoint(&self, base: &url::Url, session: Option<&str>) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/{}", session.unwrap_or_default(), self.path))
    }

    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.body.to_string()))
    }
}

impl Page {
    async fn connect(chromium: &Chromium) -> Self {
        let client = ClientBuilder::new(HttpConnector::new())
            .capabilities(chromium.capabilities())
            .connect(&chromium.address())
            .await
            .unwrap_or_else(|error| panic!("no browser session: {error}"));
        let page = Self { client };
        page.reset().await;
        page
    }

    /// Removes what a test leaves behind. Emulation, history and session storage end with their tab.
    async fn reset(&self) {
        let client = &self.client;
        client.release_actions().await.expect("no key or button held");
        let used = client.windows().await.expect("the open tabs");
        let fresh = client.new_window(true).await.expect("a new tab").handle;
        for tab in used {
            client.switch_to_window(tab).await.expect("a used tab");
            client.close_window().await.expect("a used tab to close");
        }
        client.switch_to_window(fresh).await.expect("the new tab");
        let stored = json!({ "origin": server::origin(), "storageTypes": "all" });
        self.devtools("Storage.clearDataForOrigin", stored).await;
        self.devtools("Browser.resetPermissions", json!({})).await;
        self.console().await;
        self.resize(1280, 900).await;
    }

    /// Loads the page with this fragment (with or without `#`) and waits until the app has started. Local storage is
    /// kept.
    pub async fn open(&self, fragment: &str) {
        self.load("/", fragment).await;
        self.wait_until("'started' in document.documentElement.dataset").await;
    }

    /// Loads another path of the server, without waiting for the app.
    pub async fn load(&self, path: &str, fragment: &str) {
        let fragment = fragment.trim_start_matches('#');
        let hash = if fragment.is_empty() { "" } else { "#" };
        // Without this, a change of the fragment alone would not reload the page.
        self.client.goto("about:blank").await.expect("the empty page");
        let address = format!("{}{path}{hash}{fragment}", server::origin());
        self.client
            .goto(&address)
            .await
            .unwrap_or_else(|error| panic!("cannot open {address}: {error}"));
    }

    /// Runs the body of a JavaScript function and returns its value.
    pub async fn run(&self, script: &str) -> Value {
        self.client
            .execute(script, vec![])
            .await
            .unwrap_or_else(|error| panic!("script failed: {error}\n{script}"))
    }

    /// Runs the body of a JavaScript function whose last argument is a callback, and returns what that gets.
    pub async fn run_async(&self, script: &str, arguments: Vec<Value>) -> Value {
        self.client
            .execute_async(script, arguments)
            .await
            .unwrap_or_else(|error| panic!("script failed: {error}\n{script}"))
    }

    /// Evaluates a JavaScript expression.
    pub async fn value(&self, expression: &str) -> Value {
        self.run(&format!("return ({expression});")).await
    }

    /// Waits until a JavaScript expression is truthy and returns its value. An exception counts as false.
    pub async fn wait_until(&self, expression: &str) -> Value {
        let script = format!(
            "try {{ const value = ({expression}); return [Boolean(value), value]; }} catch (error) {{ return [false, String(error)]; }}"
        );
        let deadline = Instant::now() + WAIT_MAX;
        loop {
            let answer = self.run(&script).await;
            if answer[0] == true {
                return answer[1].clone();
            }
            assert!(
                Instant::now() < deadline,
                "timeout after {WAIT_MAX:?} waiting for `{expression}`; its value is {}",
                answer[1]
            );
            sleep(POLL).await;
        }
    }

    /// Waits until a JavaScript expression has this value.
    pub async fn becomes(&self, expression: &str, expected: impl Into<Value>) {
        let expected = expected.into();
        let deadline = Instant::now() + WAIT_MAX;
        loop {
            let value = self.value(expression).await;
            if value == expected {
                return;
            }
            assert!(
                Instant::now() < deadline,
                "timeout after {WAIT_MAX:?}\nexpected {expected}\n   found {value}\n     for {expression}"
            );
            sleep(POLL).await;
        }
    }

    /// Makes the open page finish each drawing in the task that begins it, as on a fast machine. After 16 ms by `Date.now`, Yew leaves
    /// the rest to a timer, and on a busy machine any number of frames can show a row or timeline that is not measured yet.
    pub async fn draw_at_once(&self) {
        self.run("const now = Date.now(); Date.now = () => now;").await;
        self.settle().await;
    }

    /// Waits until changes are painted.
    pub async fn settle(&self) {
        self.run_async(&format!("{SETTLED}.then(() => arguments[0]());"), vec![])
            .await;
    }

    /// Waits for the first element of a CSS selector and returns its visible text.
    pub async fn text(&self, selector: &str) -> String {
        let found = self
            .wait_until(&format!("[document.querySelector({}).innerText]", json!(selector)))
            .await;
        found[0].as_str().unwrap_or_default().trim().to_owned()
    }

    /// Waits until the first element of a CSS selector contains this text.
    pub async fn wait_for_text(&self, selector: &str, text: &str) {
        self.wait_until(&format!(
            "document.querySelector({}).innerText.includes({})",
            json!(selector),
            json!(text)
        ))
        .await;
    }

    /// Fragment of the address, with `#`; empty if there is none.
    pub async fn fragment(&self) -> String {
        self.value("location.hash")
            .await
            .as_str()
            .unwrap_or_default()
            .to_owned()
    }

    /// Sets the viewport's size in CSS pixels; the default is 1280 x 900.
    pub async fn resize(&self, width: u32, height: u32) {
        let metrics = json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        self.devtools("Emulation.setDeviceMetricsOverride", metrics).await;
    }

    /// Emulates a touch screen: a coarse pointer without hover.
    pub async fn touch_screen(&self) {
        self.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true }))
            .await;
        self.devtools("Emulation.setEmitTouchEventsForMouse", json!({ "enabled": false }))
            .await;
    }

    /// Sets media features, for example `[("prefers-color-scheme", "dark"), ("prefers-reduced-motion", "reduce")]`.
    pub async fn media(&self, features: &[(&str, &str)]) {
        let features: Vec<Value> = features
            .iter()
            .map(|(name, value)| json!({ "name": name, "value": value }))
            .collect();
        self.devtools("Emulation.setEmulatedMedia", json!({ "features": features }))
            .await;
    }

    /// Sets the browser's language, for example `de-DE`, for pages opened from now on.
    pub async fn language(&self, tag: &str) {
        let agent = self.value("navigator.userAgent").await;
        self.devtools(
            "Emulation.setUserAgentOverride",
            json!({ "userAgent": agent, "acceptLanguage": tag }),
        )
        .await;
        self.devtools("Emulation.setLocaleOverride", json!({ "locale": tag }))
            .await;
    }

    /// Sends a command of the DevTools protocol and returns its answer.
    pub async fn devtools(&self, command: &str, parameters: Value) -> Value {
        self.driver("goog/cdp/execute", json!({ "cmd": command, "params": parameters }))
            .await
    }

    /// Console warnings and errors since the last call, including failed loads and uncaught exceptions.
    pub async fn console_errors(&self) -> Vec<String> {
        self.console()
            .await
            .into_iter()
            .filter(|line| line.starts_with("SEVERE") || line.starts_with("WARNING"))
            .collect()
    }

    /// Saves a screenshot as `NAME.png` in the folder `CRASHPOINT_SHOTS`, if that is set.
    pub async fn screenshot(&self, name: &str) {
        let Some(folder) = std::env::var_os("CRASHPOINT_SHOTS").map(server::in_checkout) else {
            return;
        };
        let picture = self.client.screenshot().await.expect("a picture");
        let file = folder.join(format!("{name}.png"));
        std::fs::create_dir_all(&folder)
            .and_then(|()| std::fs::write(&file, picture))
            .unwrap_or_else(|error| panic!("cannot write {}: {error}", file.display()));
    }

    async fn driver(&self, path: &'static str, body: Value) -> Value {
        let shown = body.to_string();
        self.client
            .issue_cmd(DriverCommand { path, body })
            .await
            .unwrap_or_else(|error| panic!("{path} failed: {error}\n{shown}"))
    }

    async fn console(&self) -> Vec<String> {
        let entries = self.driver("se/log", json!({ "type": "browser" })).await;
        let line = |entry: &Value| {
            format!(
                "{}: {}",
                entry["level"].as_str().unwrap_or("?"),
                entry["message"].as_str().unwrap_or("?")
            )
        };
        entries
            .as_array()
            .map(|entries| entries.iter().map(line).collect())
            .unwrap_or_default()
    }

    /// Prints address and console of a failed test and saves a screenshot.
    async fn report(&self) {
        let name = std::thread::current().name().unwrap_or("test").replace("::", "-");
        println!("the page was {}", self.value("location.href").await);
        for line in self.console().await {
            println!("console {line}");
        }
        self.screenshot(&format!("failed-{name}")).await;
    }
}
