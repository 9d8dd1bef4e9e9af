//! Native: the command line. Wasm: mounts the page, or searches in a worker of it.

#[cfg(target_arch = "wasm32")]
fn main() {
    crashpoint::run_page();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    crashpoint::run_command(std::env::args_os().skip(1))
}
