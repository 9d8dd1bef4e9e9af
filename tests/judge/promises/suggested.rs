//! A suggested promise does not break a correct run.

use super::{suggested, support, verdict};
use crate::support::sample;
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::judge::verdict::judge;
use crashpoint::model::program::Fault;

#[test]
fn a_key_that_fits_by_chance_is_not_suggested() {
    for (event, promise) in [
        (
            "publish events (id = fresh('evt'), status = status)",
            "promise value (select status from plans) = 'canceled'\n",
        ),
        ("publish events (id = fresh('evt'), status = status)", ""),
        ("publish events (id = 1, status = status)", ""),
        (
            "if status = 'active' publish events (id = 1)",
            "promise no db.plans where status = 'new'\n",
        ),
    ] {
        let text = format!(
            "scenario plans
database db
  table plans (id int primary key, status text)
  insert into plans (id, status) values (1, 'new')
broker bus
  queue events
service App on db
  handle change(status)
    update plans set status = :status where id = 1
    {event}
  at 1s change('active')
  at 2s change('canceled')
{promise}"
        );
        for found in suggested(&text) {
            assert_eq!(verdict(&format!("{text}{found}\n")), "healthy", "{text}{found}");
        }
    }
}

#[test]
fn an_effect_that_the_code_leaves_out_on_purpose_is_not_promised_for_all() {
    for condition in [
        "if total > 100 call mail (order_id = id)",
        "rows = select id from orders where id = :id and is_gift\n    if rows call mail (order_id = id)",
    ] {
        let text = format!(
            "scenario gifts
database db
  table orders (id int primary key, is_gift boolean)
outside mail (order_id int)
service Shop on db
  at 1s place(11, 200)
  at 2s place(12, 50)
  handle place(id, total)
    insert into orders (id, is_gift) values (:id, :total > 100)
    {condition}
"
        );
        assert_eq!(suggested(&text), [""; 0], "{condition}");
    }
}

#[test]
fn no_suggestion_breaks_a_preset_that_holds_without_faults() {
    let none: &[Fault] = &[];
    let mut tried = 0;
    for preset in sample::presets() {
        let scenario = support::read(preset.text);
        let end = run(&scenario.program, none, EVENTS_MAX).last;
        if judge(&scenario, &end).is_empty() {
            for found in suggested(preset.text) {
                let extended = support::read(&format!("{}{found}\n", preset.text));
                assert_eq!(judge(&extended, &end), [], "{}: {found}", preset.id);
                tried += 1;
            }
        }
    }
    assert!(tried > 20 / sample::distance(), "{tried}");
}
