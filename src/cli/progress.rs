//! The progress bar. It appears on standard error after one second, only on a terminal, and leaves nothing behind.

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use std::io::IsTerminal;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

const DELAY: Duration = Duration::from_secs(1);
const FRAME: Duration = Duration::from_millis(100);

const WITHOUT_LENGTH: &str = "{spinner} {prefix} {elapsed} {wide_msg}";
const WITH_LENGTH: &str = "{spinner} {prefix} [{bar:24}] {percent:>2}% {elapsed} {wide_msg}";

/// Does some work under a progress bar. It is a spinner until the work sets its length. The work must not print.
pub(super) fn during<T>(activity: &'static str, work: impl FnOnce(&ProgressBar) -> T) -> T {
    let bar = ProgressBar::with_draw_target(None, ProgressDrawTarget::hidden()).with_prefix(activity);
    if !std::io::stderr().is_terminal() {
        return work(&bar);
    }
    thread::scope(|scope| {
        let (_running, ended) = mpsc::channel::<()>();
        let shown = bar.clone();
        // Without this thread the work is done without a bar.
        let _ = thread::Builder::new().spawn_scoped(scope, move || {
            show(&shown, |time| {
                ended.recv_timeout(time) == Err(RecvTimeoutError::Timeout)
            });
        });
        work(&bar)
    })
}

/// Draws the bar as long as the work lasts for another span of time.
fn show(bar: &ProgressBar, lasts: impl Fn(Duration) -> bool) {
    if !lasts(DELAY) {
        return;
    }
    bar.set_style(style(bar));
    bar.set_draw_target(ProgressDrawTarget::stderr());
    while lasts(FRAME) {
        bar.set_style(style(bar));
        bar.tick();
    }
    bar.finish_and_clear();
}

fn style(bar: &ProgressBar) -> ProgressStyle {
    let template = bar.length().map_or(WITHOUT_LENGTH, |_| WITH_LENGTH);
    let style = ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_bar());
    style.progress_chars("=> ").tick_chars("|/-\\ ")
}
