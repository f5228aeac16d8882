//! Compiles the TOML files in `facts/` into static Rust tables, so that nothing is parsed at startup.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo::rerun-if-changed=facts");
    cib_model_build::compile_facts()
}
