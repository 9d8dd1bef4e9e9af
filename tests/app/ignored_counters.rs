//! *Why* lists the counters that the search for doubts has ignored.

use super::*;

fn notes_with_counter(name: &str) -> Vec<String> {
    let mut model = text(&include_str!("../fixtures/doubts/counter.crash").replace("deliveries", name));
    finish(&mut model);
    let page = view(&model);
    assert_eq!(page.verdict.design.assumptions, "");
    let notes = page.findings.notes.iter().map(|note| note.text.clone());
    notes.filter(|note| note.starts_with("Counters")).collect()
}

#[test]
fn a_counter_is_listed_only_if_its_name_kept_it_from_being_compared() {
    let notes = notes_with_counter("retry_count");
    assert!(
        matches!(&notes[..], [note] if note.contains(": `db.couriers.retry_count`.")),
        "{notes:?}"
    );
    assert_eq!(notes_with_counter("deliveries"), [""; 0]);
}
