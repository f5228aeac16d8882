//! Generates repositories in which many sources of Ansible define the same few variables.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use cib_tests::random::Random;

/// The variables `v0` and `v1`, encrypted with [`VAULT_PASSWORD`].
pub(super) const VAULT: &str = include_str!("../../../../../tests/fixtures/ansible/vault.txt");
pub(super) const VAULT_PASSWORD: &str = "example";
/// Starts a line that stands for a task that shows the variables. Its number follows.
pub(super) const PROBE: &str = "- PROBE ";

const NUMBERS: [&str; 8] = ["0", "2", "2.0", "0.0", "1.5", "'0'", "'2'", "10"];
const FLAGS: [&str; 8] = ["True", "False", "false", "no", "yes", "0", "'False'", "''"];
const TEMPLATES: [&str; 4] = [
    "{{ 1 + 1 }}",
    "{{ 1 > 2 }}",
    "{% if 1 %}False{% endif %}",
    "{{ 0 | int }}",
];

#[derive(Default)]
pub(super) struct Layout {
    pub(super) files: BTreeMap<String, String>,
    /// The path and the target of each symbolic link.
    pub(super) links: BTreeMap<String, String>,
    /// The argument of `--inventory`.
    pub(super) inventory: String,
    /// The folder of the playbook with the plays. It is empty or ends in a slash.
    pub(super) folder: &'static str,
    /// Whether the inventory has a name by which cib-lint does not find it.
    pub(super) hides_inventory: bool,
}

struct Generator {
    random: Random,
    layout: Layout,
    settings: String,
    values: usize,
    probes: usize,
}

pub(super) fn generate(seed: u64) -> Layout {
    let mut generator = Generator {
        random: Random::new(seed),
        layout: Layout::default(),
        settings: "[defaults]\n".to_owned(),
        values: 0,
        probes: 0,
    };
    generator.add_inventory();
    generator.add_playbook();
    for setting in ["hash_behaviour = merge\n", "private_role_vars = True\n"] {
        if generator.random.once_in(15) {
            generator.settings.push_str(setting);
        }
    }
    generator.write("ansible.cfg", generator.settings.clone());
    generator.layout
}

impl Generator {
    fn write(&mut self, path: &str, text: String) {
        self.layout.files.insert(path.to_owned(), text);
    }

    /// Returns a few definitions. Each text is unique, and so tells its source.
    fn pairs(&mut self, is_yaml: bool) -> Vec<(String, String)> {
        let mut pairs = Vec::new();
        for name in ["v0", "v1", "v2", "v3", "number", "flag", "map"] {
            if !self.random.once_in(if name == "v3" { 16 } else { 6 }) {
                continue;
            }
            self.values += 1;
            let value = match name {
                "number" | "flag" if is_yaml && self.random.once_in(4) => {
                    format!("\"{}\"", self.random.pick(&TEMPLATES))
                }
                "number" => (*self.random.pick(&NUMBERS)).to_owned(),
                "flag" => (*self.random.pick(&FLAGS)).to_owned(),
                "map" if is_yaml => {
                    format!("{{{}: s{}}}", self.random.pick(&["a", "b"]), self.values)
                }
                "map" => continue,
                _ => format!("s{}", self.values),
            };
            pairs.push((name.to_owned(), value));
        }
        pairs
    }

    fn entries(&mut self) -> String {
        let pairs = self.pairs(true).into_iter();
        pairs
            .map(|(name, value)| format!("{name}: {value}, "))
            .collect::<Vec<_>>()
            .concat()
    }

    fn mapping(&mut self) -> String {
        format!("{{{}unused: 1}}", self.entries())
    }

    fn assignments(&mut self, separator: &str) -> String {
        let pairs = self.pairs(false).into_iter();
        pairs
            .map(|(name, value)| format!("{separator}{name}={value}"))
            .collect::<Vec<_>>()
            .concat()
    }

    fn write_variables(&mut self, path: &str) {
        let text = self.mapping() + "\n";
        self.write(path, text);
    }

    fn add_inventory(&mut self) {
        let paths = [
            "hosts",
            "inventory/hosts",
            "inventories/prod/hosts.yml",
            "inventory.yml",
            "env/lab/machines",
        ];
        let path = *self.random.pick(&paths);
        let folder = path
            .rsplit_once('/')
            .map_or(String::new(), |(folder, _)| format!("{folder}/"));
        path.clone_into(&mut self.layout.inventory);
        self.layout.hides_inventory = folder == "env/lab/" && self.random.once_in(3);
        let text = if self.layout.hides_inventory {
            "[web]\nn1\nn2\n[east]\nn1\n[site:children]\nweb\n".to_owned()
        } else if path.contains('.') {
            self.yaml_inventory()
        } else {
            self.ini_inventory()
        };
        self.write(path, text);
        if folder == "inventory/" && self.random.once_in(3) {
            let text = format!("[web]\n[web:vars]{}\n[east]\nn2\n", self.assignments("\n"));
            self.write("inventory/more", text);
            self.layout.inventory = (*self.random.pick(&["inventory", path])).to_owned();
        }
        if folder == "env/lab/" && !self.layout.hides_inventory {
            writeln!(self.settings, "inventory = {path}").unwrap();
        }
        self.add_variable_folders(&folder);
    }

    fn ini_inventory(&mut self) -> String {
        let mut text = "[web]\n".to_owned();
        for host in ["n1", *self.random.pick(&["n2", "n2:2222"])] {
            text = text + host + &self.assignments(" ");
            if self.random.once_in(3) {
                text = text + *self.random.pick(&["  # was", " # it's"]) + &self.assignments(" ");
            }
            text.push('\n');
        }
        text.push_str("[east] # one host\nn1\n[site:children]\nweb # two hosts\n");
        for group in ["web", "all", "east", "site"] {
            let variables = self.assignments("\n");
            writeln!(text, "[{group}:vars]{variables}").unwrap();
            if self.random.once_in(8) {
                text.push_str("ansible_group_priority=5\n");
            }
            if self.random.once_in(8) {
                text.push_str("number=2 # a comment\n");
            }
        }
        text
    }

    fn yaml_inventory(&mut self) -> String {
        let [all, site, web, east, one, two] = [(); 6].map(|()| self.entries());
        let priority = self.random.below(3);
        format!(
            "all:\n  vars: {{{all}}}\n  children:\n    site:\n      vars: {{{site}}}\n      children:\n        web:\n          \
             vars: {{{web}}}\n          hosts:\n            n1: {{{one}}}\n            n2: {{{two}}}\n    east:\n      \
             vars: {{{east}ansible_group_priority: {priority}}}\n      hosts: {{n1: }}\n"
        )
    }

    fn add_variable_folders(&mut self, folder: &str) {
        let mut groups = format!("{folder}group_vars");
        if self.random.once_in(8) {
            let up = "../".repeat(folder.matches('/').count());
            let target = format!("shared{}", self.values);
            self.write(&format!("{target}/.keep"), String::new());
            self.layout.links.insert(groups, format!("{up}{target}"));
            groups = target;
        }
        for group in ["all", "web", "site", "east", "late"] {
            self.add_variables(&format!("{groups}/{group}"));
        }
        if self.random.once_in(2) {
            self.add_variables(&format!("{folder}host_vars/n1"));
        }
    }

    /// Adds some of the files that Ansible considers for a name, and some that it skips.
    fn add_variables(&mut self, name: &str) {
        let endings: &[&str] = match self.random.below(12) {
            0..=2 => &[".yml"],
            3 => &["", ".yml"],
            4 => &[".yaml", ".yml", ".yml.bak"],
            5 => &["/a.yml", "/b", "/b~", "/a.yml.example", "/.z.yml"],
            6 => &["/main.yml", "/sub/x.yaml", "/z.d/x.yml", ".yml"],
            _ => &[],
        };
        for ending in endings {
            self.write_variables(&format!("{name}{ending}"));
        }
        if endings.first().is_some_and(|first| first.starts_with('/')) {
            match self.random.below(16) {
                0 => self.write(&format!("{name}/vault.yml"), VAULT.to_owned()),
                1 => {
                    self.write(".gitignore", "local.yml\n".to_owned());
                    self.write_variables(&format!("{name}/local.yml"));
                }
                _ => {}
            }
        }
    }

    fn probe(&mut self, indent: &str) -> String {
        self.probes += 1;
        format!("{indent}{PROBE}{}\n", self.probes)
    }

    fn add_playbook(&mut self) {
        let is_imported = self.random.once_in(4);
        let folder = if is_imported { "plays/" } else { "" };
        self.layout.folder = folder;
        if is_imported
            || self.layout.inventory.contains('/')
            || self.layout.inventory == "inventory"
        {
            self.add_variable_folders(folder);
        }
        // The first probe has only what `ansible-inventory` shows.
        let start = "- hosts: web\n  gather_facts: false\n";
        let mut text = format!(
            "{start}  tasks:\n    {PROBE}0\n{start}  vars: {}\n",
            self.mapping()
        );
        if self.random.once_in(3) {
            self.write_variables(&format!("{folder}vars/play.yml"));
            let files = ["[play.yml]", "[vars/play.yml]", "[[none.yml, play.yml]]"];
            writeln!(text, "  vars_files: {}", self.random.pick(&files)).unwrap();
        }
        if self.random.once_in(2) {
            let calls: Vec<_> = (0..=self.random.below(2))
                .map(|_| self.role_call(1))
                .collect();
            writeln!(text, "  roles: [{}]", calls.join(", ")).unwrap();
        }
        text.push_str("  tasks:\n");
        for _ in 0..=self.random.below(3) {
            text += &self.task(folder, "    ", 1);
        }
        text += &self.probe("    ");
        if self.random.once_in(4) {
            text = format!("{text}{start}  tasks:\n{}", self.probe("    "));
        }
        if is_imported {
            self.write("plays/cluster.yml", text);
            text = format!(
                "- import_playbook: plays/cluster.yml\n  vars: {}\n",
                self.mapping()
            );
        }
        self.write("site.yml", text);
    }

    fn role_call(&mut self, depth: usize) -> String {
        let name = self.add_role(depth);
        match self.random.below(4) {
            0 => format!("{{{}role: {name}}}", self.entries()),
            1 => format!("{{role: {name}, vars: {}}}", self.mapping()),
            _ => name,
        }
    }

    fn add_role(&mut self, depth: usize) -> String {
        self.values += 1;
        let name = format!("r{}", self.values);
        let folder = format!("{}roles/{name}/", self.layout.folder);
        for part in ["defaults", "vars"] {
            let endings: &[&str] = match self.random.below(6) {
                0 => &["/a.yml", "/a.yml.orig"],
                1 => &[".yml", "/a.yml"],
                2 => &[],
                _ => &[".yml"],
            };
            for ending in endings {
                self.write_variables(&format!("{folder}{part}/main{ending}"));
            }
        }
        if depth < 3 && self.random.once_in(4) {
            let text = format!("dependencies: [{}]\n", self.role_call(depth + 1));
            self.write(&format!("{folder}meta/main.yml"), text);
        }
        let mut tasks = String::new();
        if depth < 3 && self.random.once_in(3) {
            tasks = self.task(&folder, "", depth + 1);
        }
        tasks += &self.probe("");
        self.write(&format!("{folder}tasks/main.yml"), tasks);
        name
    }

    /// Returns a task of the playbook or role in `folder`.
    fn task(&mut self, folder: &str, indent: &str, depth: usize) -> String {
        self.values += 1;
        let file = format!("f{}", self.values);
        let variables = self.mapping();
        let lines = match self.random.below(14) {
            0 => format!("- set_fact: {variables}"),
            1 => format!("- set_fact: unused=1{}", self.assignments(" ")),
            2 => "- set_fact: {v0: '{{ v1 | default(0) }}', v1: '{{ v0 | default(1) }}'}\n  run_once: true".to_owned(),
            3 => format!("- set_fact: {variables}\n  when: flag | default(true)"),
            kind @ (4 | 5) => {
                self.write(&format!("{folder}vars/{file}_a.yml"), variables + "\n");
                self.write(&format!("{folder}tasks/{file}_a.yml"), "[]\n".to_owned());
                let part = if kind == 4 { "a" } else { "{{ lookup('items', ['a']) }}" };
                format!("- include_vars: \"{file}_{part}.yml\"")
            }
            6 => format!("- vars: {variables}\n  block:\n{}", self.probe("    ")),
            kind @ (7 | 8) => {
                let probe = self.probe("");
                self.write(&format!("{folder}tasks/{file}.yml"), probe);
                let module = if kind == 7 { "include_tasks" } else { "import_tasks" };
                format!("- {module}: tasks/{file}.yml\n  vars: {variables}")
            }
            9 if self.random.once_in(3) => "- group_by: {key: late}".to_owned(),
            9 => {
                self.write(&format!("{folder}tasks/{file}_a.yml"), format!("- set_fact: {variables}\n"));
                format!("- include_tasks: \"tasks/{file}_{{{{ lookup('items', ['a']) }}}}.yml\"")
            }
            _ => {
                let (module, more) = *self.random.pick(&[("import_role", ""), ("include_role", ""), ("include_role", ", public: true")]);
                let variables = if self.random.once_in(3) { &variables } else { "{}" };
                format!("- {module}: {{name: {}{more}}}\n  vars: {variables}", self.add_role(depth))
            }
        };
        lines
            .lines()
            .map(|line| format!("{indent}{line}\n"))
            .collect::<Vec<_>>()
            .concat()
    }
}
