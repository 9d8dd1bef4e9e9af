//! Model-written programs that use the released library as another crate would, each compiled unchanged as a module.

use std::process::{ExitCode, Termination};

/// Calls a program's `main`, which is private to its module.
trait Main {
    fn run() -> ExitCode;
}

/// A program prints once, at the end of `main`. There its private `main` is in scope, so the call is defined there.
macro_rules! println {
    ($text:literal) => {
        impl crate::library::Main for super::UserProgram {
            fn run() -> crate::library::ExitCode {
                crate::library::Termination::report(main())
            }
        }
        std::println!($text);
    };
}

#[path = "fc2d028"]
mod of_fc2d028 {
    pub struct UserProgram;
    #[rustfmt::skip]
    #[allow(clippy::all, non_local_definitions, reason = "the released file must stay as it is")]
    mod user;
}

#[path = "837fcbb"]
mod of_837fcbb {
    pub struct UserProgram;
    #[rustfmt::skip]
    #[allow(clippy::all, non_local_definitions, reason = "the released file must stay as it is")]
    mod user;
}

#[test]
fn the_programs_of_users_compile_and_their_assertions_hold() {
    assert_eq!(of_fc2d028::UserProgram::run(), ExitCode::SUCCESS);
    assert_eq!(of_837fcbb::UserProgram::run(), ExitCode::SUCCESS);
}
