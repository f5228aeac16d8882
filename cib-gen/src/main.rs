//! The command `cib-gen`.

fn main() -> std::process::ExitCode {
    cib_lint::system::crash::prepare("cib-gen");
    cib_lint::system::signals::prepare();
    cib_gen::main()
}
