//! Recognises a design in which only the name of a service has changed.

use crate::language::fault_lines::is_fault_line;
use crate::language::outline::TextBlock;

/// The former and the new name, if nothing else differs but fault lines.
pub fn renamed_service<'t>(before: &'t [TextBlock], now: &'t [TextBlock]) -> Option<(&'t str, &'t str)> {
    let mut names = services(before).zip(services(now));
    let (old, new) = names.find(|(old, new)| old != new)?;
    are_same(before, now, (old, new)).then_some((old, new))
}

fn services(blocks: &[TextBlock]) -> impl Iterator<Item = &str> {
    blocks.iter().filter_map(|block| {
        let mut words = block.text.split_whitespace();
        words.next().filter(|word| word.eq_ignore_ascii_case("service"))?;
        words.next()
    })
}

fn are_same(before: &[TextBlock], now: &[TextBlock], (old, new): (&str, &str)) -> bool {
    let (before, now) = (without_faults(before), without_faults(now));
    before.len() == now.len()
        && before.iter().zip(now).all(|(before, now)| {
            let is_same_line = before.text == now.text || before.text.replace(old, new) == now.text;
            is_same_line && are_same(&before.children, &now.children, (old, new))
        })
}

fn without_faults(blocks: &[TextBlock]) -> Vec<&TextBlock> {
    blocks.iter().filter(|block| !is_fault_line(&block.text)).collect()
}
