//! A renaming changes each use of a name, and nothing else.

use super::*;

const SAME_WORDS: &str = "scenario jobs
-- jobs are kept in jobs
database db
  table jobs (id int primary key, jobs int)
  create index on jobs (jobs)
broker bus
  queue jobs
service Shop x2 on db
  at 0s
    if self <> 'Shop#1' done
    jobs = insert into jobs (id, jobs) values (1, 2) returning jobs.id, jobs
    publish jobs (id = jobs.id, body = 'jobs of Shop')
crash after Shop.insert-jobs.1 restart 5s
promise one bus.jobs for each db.jobs matching effect.id = cause.id
";

#[test]
fn a_column_a_variable_and_a_queue_of_the_same_spelling_stay() {
    let mut model = text(SAME_WORDS);
    assert_eq!(rename(&mut model, "table:db.jobs", "tasks"), "");
    let expected = SAME_WORDS
        .replace("table jobs", "table tasks")
        .replace("on jobs", "on tasks")
        .replace("into jobs", "into tasks")
        .replace("returning jobs.id", "returning tasks.id")
        .replace("insert-jobs", "insert-tasks")
        .replace("db.jobs", "db.tasks");
    assert_eq!(*model.session.text, expected);
    assert_eq!(menu(&mut model).title, "tasks, table");
}

#[test]
fn a_service_takes_its_instances_and_faults_along() {
    let mut model = text(SAME_WORDS);
    assert_eq!(rename(&mut model, "service:Shop", "web-shop"), "");
    let expected = SAME_WORDS
        .replace("service Shop", "service web-shop")
        .replace("'Shop#1'", "'web-shop#1'")
        .replace("after Shop.", "after web-shop.");
    assert_eq!(*model.session.text, expected);
}

#[test]
fn an_addition_does_not_hide_that_a_name_was_refused() {
    let mut model = template(0);
    let event = offered(&open_menu(&mut model, "service:Shop"))
        .into_iter()
        .find(|addition| addition.kind == "event");
    click(&mut model, MenuMessage::Rename("my shop!".to_owned()));
    click(&mut model, MenuMessage::Add(event.expect("an event").number));
    assert_has_lines(&model, "publish events");
    assert!(
        note(&model).starts_with("Shop was not renamed. A name begins with"),
        "{}",
        note(&model)
    );
}

#[test]
fn a_name_that_is_taken_or_invalid_is_refused_with_the_reason() {
    let mut model = preset("O10");
    let before = model.session.text.clone();
    for (part, name, reason) in [
        ("service:Shop", "Relay", "“Relay” is taken"),
        ("service:Shop", "rabbit", "“rabbit” is taken"),
        ("table:shop.orders", "OUTBOX", "is taken"),
        ("queue:rabbit.events", "events_dead", "is taken"),
        ("service:Shop", "", "begins with a letter"),
        ("service:Shop", "  ", "begins with a letter"),
        ("service:Shop", "<b>x</b>", "begins with a letter"),
        ("service:Shop", "a--b", "begins with a letter"),
        ("table:shop.orders", "my-orders", "digits and `_`"),
        ("table:shop.orders", "select", "another meaning"),
    ] {
        let note = rename(&mut model, part, name);
        assert!(note.contains(reason), "{name}: {note}");
        assert_eq!(model.session.text, before);
    }
}

#[test]
fn a_switch_leads_back_after_a_renaming() {
    let take = |model: &mut Model, key: &str, choice: &str| {
        update(model, SwitchesMessage::OpenDesign(Some(key.to_owned())));
        update(model, SwitchesMessage::Take(choice.to_owned()));
    };
    let rename_all = |model: &mut Model| {
        for (part, name) in [
            ("service:Shop", "Store"),
            ("queue:rabbit.events", "news"),
            ("table:store.orders", "sales"),
        ] {
            assert_eq!(rename(model, part, name), "");
        }
    };
    let (mut switched, mut plain) = (preset("O5"), preset("O5"));
    take(&mut switched, "outbox:Shop", "off");
    assert_has_lines(&switched, "-- [outbox:Shop removed]");
    rename_all(&mut switched);
    take(&mut switched, "outbox:Store", "on");
    rename_all(&mut plain);
    assert_eq!(trace_of(&switched.session.text), trace_of(&plain.session.text));
    assert_eq!(faults(&switched), ["crash after Relay.publish-news.1 restart 5s"]);
}

#[test]
#[ignore = "slow: make test-all"]
fn each_part_of_the_presets_can_be_renamed_and_the_run_stays() {
    let mut refused = Vec::new();
    for id in sample::slow_presets().into_iter().map(|preset| preset.id) {
        let mut model = preset(id);
        let before = model.session.text.clone();
        for part in parts(&mut model) {
            match rename(&mut model, &part, "zq7") {
                _ if model.session.text != before => {
                    assert_same_run(&before, &model.session.text, &part, "zq7");
                    update(&mut model, Command::Undo);
                }
                note => refused.push(format!("{id} {part}: {note}")),
            }
        }
    }
    assert_eq!(refused, [""; 0]);
}

/// Renames the database or broker of a part, and checks that the run and the open menu stay.
fn rename_owner(model: &mut Model, part: &str, name: &str) {
    let before = model.session.text.clone();
    let shown = open_menu(model, part).part.clone().expect("a box");
    let (kind, old) = shown.owner.expect("an owner");
    click(model, MenuMessage::RenameOwner(name.to_owned()));
    assert_eq!(note(model), "", "{part}\n{before}");
    assert_same_run(&before, &model.session.text, &format!("{kind}:{old}"), name);

    let after = menu(model).part.clone().expect("a box");
    assert_eq!((after.name, after.owner), (shown.name, Some((kind, name.to_owned()))));
}

#[test]
fn a_table_renames_its_database_and_a_queue_its_broker() {
    let mut model = text(
        "\
scenario same-names
database orders
  table orders (id int primary key, orders int)
broker events
  queue events
service Shop on orders
  at 0s
    insert into orders.orders (id, orders) values (1, 1)
    publish events.events (id = 1)
down orders at 5s for 1s
down events at 7s for 1s
promise one events.events for each orders.orders matching effect.id = cause.id
-- end orders.orders: 1 1
",
    );
    rename_owner(&mut model, "table:orders.orders", "zq1z");
    rename_owner(&mut model, "queue:events.events", "zq2z");
    for line in [
        "insert into zq1z.orders (id, orders)",
        "down zq1z at 5s",
        "down zq2z at 7s",
        "promise one zq2z.events for each zq1z.orders",
        "-- end zq1z.orders: 1 1",
    ] {
        assert_has_lines(&model, line);
    }

    click(&mut model, MenuMessage::RenameOwner("Shop".to_owned()));
    assert_eq!(note(&model), "The name “Shop” is taken. Choose another one.");
}

#[test]
#[ignore = "slow: make test-all"]
fn the_databases_and_brokers_of_the_presets_can_be_renamed() {
    for found in crate::sample::slow_presets() {
        let mut model = preset(found.id);
        for (kind, name) in [("table:", "zq1z"), ("queue:", "zq2z")] {
            if let Some(part) = parts(&mut model).into_iter().find(|part| part.starts_with(kind)) {
                rename_owner(&mut model, &part, name);
            }
        }
    }
}
