//! Seeded sequences of additions, switches, renamings and removals. `BUILDERS=1000` makes more, `BUILDER_SEED` names the first.

use super::*;
use crate::random::Random;
use crate::random_user::setting;
use crate::sweeps::whole_sweep;
use crashpoint::app::switches::view::TrayContent;

const STEPS_MAX: u64 = 8;
/// Events of a run up to which a check compares the verdicts at all of its crash points.
const SWEPT_EVENTS_MAX: usize = 150;

/// The services and tables of "Build it by clicking" and of its additions, and its former first method.
const WORDS_OF_THE_SHOP: [&str; 19] = [
    "shop",
    "order",
    "warehouse",
    "parcel",
    "billing",
    "invoice",
    "shipping",
    "shipment",
    "loyalty",
    "credit",
    "support",
    "ticket",
    "analytics",
    "report",
    "booking",
    "reservation",
    "voucher",
    "reminder",
    "place",
];

struct Builder {
    model: Model,
    random: Random,
    renamings: usize,
}

impl Builder {
    /// The seeds take turns: "Build it by clicking", a story, a template.
    fn new(seed: u64) -> Builder {
        let round = (seed / 3) as usize;
        let model = match seed % 3 {
            0 => template(0),
            1 => preset(stories().cycle().nth(round).expect("a story")),
            _ => template(TEMPLATES - 1 - round % (TEMPLATES - 1)),
        };
        Builder {
            model,
            random: Random::new(seed),
            renamings: 0,
        }
    }

    /// Does one thing to any part, and returns its name if the text has changed.
    fn step(&mut self) -> Option<&'static str> {
        let before = self.model.session.text.clone();
        let choice = self.random.below(10);
        let mut parts = if choice < 7 {
            places_to_add(&mut self.model)
        } else {
            parts(&mut self.model)
        };
        if choice < 7 && choice != 0 {
            parts.retain(|part| part.starts_with("service:") || part.starts_with("queue:"));
        }
        let part = self.random.choose(&parts)?.clone();
        let action = match choice {
            0..5 => self.add(&part).map(|()| "addition"),
            5..7 => self.switch(&part).map(|()| "switch"),
            7 => self.rename(&part).map(|()| "renaming"),
            _ => self.remove(&part).map(|()| "removal"),
        };
        if self.model.session.text == before {
            return None;
        }
        self.check_text_link_and_undo(&before);
        crate::cards::assert_no_flaws(&self.model);
        action
    }

    fn add(&mut self, part: &str) -> Option<()> {
        let before = self.model.session.text.clone();
        let addition = self.random.choose(&offered(&open_menu(&mut self.model, part)))?.clone();
        click(&mut self.model, MenuMessage::Add(addition.number));
        let after = self.model.session.text.clone();
        assert_ne!(after, before, "{addition:?} is offered, but not made");
        let broken_before = broken_promises(&before);
        for promise in broken_promises(&after) {
            assert!(
                broken_before.contains(&promise),
                "{addition:?} breaks {promise}\n{after}"
            );
        }

        let refuses_already = before.contains("publish refusals") || before.contains("'refusals'");
        if addition.kind != "instance" && !(addition.kind == "refusal" && refuses_already) {
            let mut undone = self.model.clone();
            click(&mut undone, MenuMessage::Remove);
            assert_eq!(note(&undone), "", "{addition:?} cannot be removed from\n{after}");
            let rest = &undone.session.text;
            assert_eq!(
                steps_and_verdicts(rest),
                steps_and_verdicts(&before),
                "{addition:?}\n{before}\n{rest}"
            );
        }
        Some(())
    }

    fn switch(&mut self, part: &str) -> Option<()> {
        let menu = open_menu(&mut self.model, part);
        let entries = Vec::from_iter(menu.groups.iter().flat_map(|group| &group.entries));
        update(
            &mut self.model,
            SwitchesMessage::Toggle(self.random.choose(&entries)?.key.clone()),
        );
        let message = match &view(&self.model).switches.tray.clone()?.content {
            TrayContent::Choices(choices) => SwitchesMessage::Take(self.random.choose(choices)?.name.clone()),
            TrayContent::Slider(_) => SwitchesMessage::SetValue(*self.random.choose(&[2_000, 20_000])?),
        };
        update(&mut self.model, message);
        update(&mut self.model, Command::EditDone);
        Some(())
    }

    fn rename(&mut self, part: &str) -> Option<()> {
        let before = self.model.session.text.clone();
        self.renamings += 1;
        let name = format!("zq{}z", self.renamings);
        let note = rename(&mut self.model, part, &name);
        assert_ne!(self.model.session.text, before, "{part}: {note}\n{before}");
        assert_same_run(&before, &self.model.session.text, part, &name);
        Some(())
    }

    fn remove(&mut self, part: &str) -> Option<()> {
        let is_removed = remove(&mut self.model, part).is_empty();
        assert_eq!(
            parts(&mut self.model).iter().all(|other| other != part),
            is_removed,
            "{part}"
        );
        is_removed.then_some(())
    }

    /// Renames each service and table, but not the relays, outboxes and inboxes.
    fn give_own_names(&mut self) {
        for index in 0..parts(&mut self.model).len() {
            let part = parts(&mut self.model).swap_remove(index);
            let name = part.rsplit([':', '.']).next().expect("a name");
            let is_service_or_table = part.starts_with("service:") || part.starts_with("table:");
            if is_service_or_table && !name.ends_with("Relay") && word_of_the_shop(name).is_some() {
                self.rename(&part);
            }
        }
    }

    /// Checks the text, and the result of a crash of each service.
    fn check_own_names(&mut self) {
        let text = self.model.session.text.clone();
        assert_eq!(
            word_of_the_shop(&text.replace("order by", "").replace("order any", "")),
            None,
            "{text}"
        );
        for service in parts(&mut self.model)
            .iter()
            .filter(|part| part.starts_with("service:"))
        {
            let mut crashed = self.model.clone();
            click(&mut crashed, MenuMessage::Open(service.clone()));
            click(&mut crashed, MenuMessage::Crash);
            let result = crashpoint::load(&crashed.session.text).expect("a valid text").run();
            let said = format!("{result}\n{}", quoted_texts(&format!("{:?}", view(&crashed).verdict)));
            assert_eq!(word_of_the_shop(&said), None, "{said}\n{text}");
        }
    }

    fn check_text_link_and_undo(&mut self, before: &str) {
        let after = self.model.session.text.clone();
        assert!(!self.model.session.is_outdated(), "it does not compile:\n{after}");
        let opened = open_at(&self.model.session.link);
        assert_eq!(opened.session.text, after);
        assert_eq!(
            opened.session.loaded.run.trace.canonical(),
            self.model.session.loaded.run.trace.canonical()
        );
        update(&mut self.model, Command::Undo);
        assert_eq!(&*self.model.session.text, before);
        update(&mut self.model, Command::Redo);
        assert_eq!(self.model.session.text, after);
    }
}

fn word_of_the_shop(text: &str) -> Option<String> {
    let text = text.replace("Relay", " ").to_lowercase();
    let mut words = text.split(|character: char| !character.is_alphabetic());
    let is_of_shop = |word: &&str| {
        WORDS_OF_THE_SHOP
            .iter()
            .any(|noun| matches!(word.strip_prefix(noun), Some("" | "s")))
    };
    words.find(is_of_shop).map(str::to_owned)
}

/// The strings of a debug output, without the names of its fields.
fn quoted_texts(debug: &str) -> String {
    Vec::from_iter(debug.replace("\\\"", "").split('"').skip(1).step_by(2)).join("\n")
}

/// The topic of a second service stays when that goes, so its name stands for that of its first queue.
fn steps_and_verdicts(text: &str) -> Vec<String> {
    let scenario = Rc::new(parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}")));
    let services = scenario.program.services.iter();
    let mut found = Vec::from_iter(services.map(|service| format!("{} {:?}", service.name, service.steps)));
    found.extend(scenario.faults.iter().map(|line| line.fault.to_string()));
    found.push(
        crashpoint::load(text)
            .expect("a valid text")
            .run()
            .verdict()
            .name()
            .to_owned(),
    );
    if run(&scenario.program, &[], EVENTS_MAX).events.len() <= SWEPT_EVENTS_MAX {
        let points = whole_sweep(&scenario, &[], EVENTS_MAX).points;
        found.extend(
            points
                .iter()
                .map(|swept| format!("{} {:?}", swept.point, swept.verdict)),
        );
    }
    found.iter().map(|line| line.replace("_topic", "")).collect()
}

/// Returns the names of all steps that have changed a text.
fn build(seeds: std::ops::Range<u64>) -> Vec<&'static str> {
    let mut done = Vec::new();
    for seed in seeds {
        println!("BUILDERS=1 BUILDER_SEED={seed}");
        let mut builder = Builder::new(seed);
        done.extend((0..STEPS_MAX).filter_map(|_| builder.step()));
    }
    done
}

/// Builds on "Build it by clicking", and then gives each service and table a name of its own.
fn build_with_own_names(rounds: std::ops::Range<u64>) {
    for round in rounds {
        println!("round {round}");
        let mut builder = Builder::new(3 * round);
        for _ in 0..STEPS_MAX {
            builder.step();
        }
        builder.give_own_names();
        builder.check_own_names();
    }
}

#[test]
fn a_built_system_with_own_names_has_no_word_of_the_shop() {
    build_with_own_names(0..2);
}

#[test]
#[ignore = "slow: make test-all"]
fn many_built_systems_with_own_names_have_no_word_of_the_shop() {
    build_with_own_names(2..2 + setting("BUILDERS", crate::sample::third(0..30).count() as u64));
}

#[test]
fn a_few_builders_leave_sound_texts() {
    let done = build(0..6);
    for action in ["addition", "switch", "renaming", "removal"] {
        assert!(done.contains(&action), "no {action} among {done:?}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn builders_leave_sound_texts_in_stories_and_templates() {
    let first = setting("BUILDER_SEED", 6);
    // Every third builder begins with a story.
    let builders = setting(
        "BUILDERS",
        (3 * stories().count() / crate::sample::slow_distance().min(8)) as u64,
    );
    let done = build(first..first + builders);
    println!("{} steps have changed a text", done.len());
    assert!(done.len() as u64 >= builders);
}
