//! Removes each part of many texts, and compares the compiled programs.

use super::facts::{lost_facts, parts_of};
use super::*;

/// Distance between two public reports of the sample.
const REPORT_DISTANCE: usize = 8;

/// Returns the number of removals that were made, and that of the refused ones.
fn remove_each_part(texts: &[String]) -> (usize, usize) {
    let (mut made, mut refused) = (0, 0);
    for before in texts {
        let opened = text(before);
        for part in parts_of(&parse(before).expect("a valid text").program) {
            let mut model = opened.clone();
            let note = remove(&mut model, &part);
            let after = &*model.session.text;
            if note.is_empty() {
                assert_eq!(lost_facts(before, &part, after), [""; 0], "{part}\n{before}\n{after}");
                made += 1;
            } else {
                assert!(note.contains(" needs "), "{part}: {note}\n{before}");
                assert_eq!(after, before, "{part}");
                refused += 1;
            }
        }
    }
    println!("{} texts: {made} removals made, {refused} refused", texts.len());
    (made, refused)
}

#[test]
#[ignore = "slow: make test-all"]
fn no_removal_from_a_preset_changes_another_part() {
    let texts = Vec::from_iter(sample::slow_presets().into_iter().map(|preset| preset.text.to_owned()));
    let (made, refused) = remove_each_part(&texts);
    assert!(4 * made > refused, "a menu that refuses all would pass");
}

#[test]
#[ignore = "slow: make test-all"]
fn no_removal_from_a_public_report_changes_another_part() {
    let folder = std::fs::read_dir(format!("{ROOT}/tests/fixtures/public-reports")).expect("the reports");
    let mut paths = Vec::from_iter(folder.map(|entry| entry.expect("an entry").path()));
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "crash"));
    paths.sort();
    let distance = if std::env::var_os("ALL_REPORTS").is_some() {
        1
    } else {
        REPORT_DISTANCE
    };
    let sample = paths.iter().step_by(distance);
    let texts = Vec::from_iter(sample.map(|path| std::fs::read_to_string(path).expect("a report")));
    let (made, refused) = remove_each_part(&texts);
    assert!(4 * made > refused, "a menu that refuses all would pass");
}

#[test]
fn the_comparison_notices_each_kind_of_loss() {
    let before = "\
scenario s
database shop
  table orders (id int, total int)
  alter table orders add unique (id), add check (total > 0)
outside fraud (id int)
outside bank (id int)
service Shop on shop
  at 0s
    total = 20
    call fraud (id = 1)
    if total > 100
      call bank (id = 1)
    insert into orders values (1, :total)
    on duplicate done
promise at most one bank for each shop.orders matching effect.id = cause.id
allow differences in fraud, shop.orders.total
";
    let right = before
        .replace("outside fraud (id int)\n", "")
        .replace("    call fraud (id = 1)\n", "")
        .replace("fraud, ", "");
    assert_eq!(lost_facts(before, "outside:fraud", &right), [""; 0]);
    for (old, new, lost) in [
        ("add unique (id), ", "", "Unique"),
        (", add check (total > 0)", "", "Check"),
        ("    if total > 100\n      call bank (id = 1)\n", "", "call-bank"),
        ("    if total > 100\n  ", "", "call-bank"),
        ("total > 100", "not coalesce(total > 100, false)", "call-bank"),
        ("    on duplicate done\n", "", "insert-orders"),
        ("promise at", "-- promise at", "promise"),
        ("allow", "-- allow", "allow"),
    ] {
        let found = lost_facts(before, "outside:fraud", &right.replace(old, new));
        assert!(found.len() == 1 && found[0].contains(lost), "{old}: {found:?}");
    }
}
