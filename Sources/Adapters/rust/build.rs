//! Sets `has_backtrace` from Rust 1.65 on, which is the first with `std::backtrace`.

use std::{env, process::Command};

fn main() {
    let version = Command::new(env::var("RUSTC").unwrap()).arg("--version").output().unwrap();
    let version = String::from_utf8_lossy(&version.stdout);
    let minor: u32 = version.split('.').nth(1).and_then(|text| text.parse().ok()).unwrap_or(0);
    println!("cargo:rerun-if-changed=build.rs");
    if minor >= 80 {
        println!("cargo:rustc-check-cfg=cfg(has_backtrace)");
    }
    if minor >= 65 {
        println!("cargo:rustc-cfg=has_backtrace");
    }
}
