//! Finds the design with which a review compares the open one.

use super::carried::CarriedDiagram;
use super::design_text::{faults_of, with_faults_of};
use super::session::Session;
use crate::language::outline::{Block, Outline, has_same_code};
use crate::language::parse_if_valid;
use crate::search::kept_in_sweeps;
use std::collections::BTreeSet;

/// The oldest version of the same system. For one that was built by clicks, that is the version with its last addition.
pub fn earlier_text(session: &Session) -> Option<String> {
    let text = &session.loaded.text;
    let revision = (session.revision.as_ref()).filter(|revision| revision.ends_with(text));
    let oldest = oldest_like(revision.map_or(text, |revision| &revision.before), session);
    let Some(revision) =
        revision.filter(|revision| oldest.iter().all(|oldest| has_same_code(oldest, &revision.before)))
    else {
        return Some(with_faults_of(text, &oldest?));
    };

    // An offer moves the faults to their new places, so the earlier design keeps its own until the reader changes them.
    let [offered, now] = [&revision.after, text].map(|text| kept_in_sweeps(&faults_of(text)));
    Some(match offered == now {
        true => revision.before.to_string(),
        false => with_faults_of(text, &revision.before),
    })
}

/// The oldest version of the open document that has the shape of this text. `None` if it has the open code.
fn oldest_like(text: &str, session: &Session) -> Option<String> {
    let shape = SystemShape::of(text);
    let is_like = |text: &str| parse_if_valid(text).map(|_| shape.can_follow(&SystemShape::of(text)));

    // A design that came with its diagram is compared with that, also after a reload.
    let opened = session.opened.as_deref()?;
    let drawn = CarriedDiagram::of(opened).and_then(|diagram| diagram.program_unless(opened));
    let mut oldest = drawn.as_deref().unwrap_or(opened);
    if !is_like(oldest)? {
        let earlier = session.history.earlier_texts(session.document);
        let valid = earlier.filter_map(|text| Some((text, is_like(text)?)));
        oldest = valid.take_while(|(_, is_like)| *is_like).last()?.0;
    }
    (!has_same_code(oldest, &session.loaded.text)).then(|| oldest.to_owned())
}

/// What an addition or a renaming changes, and a repair leaves alone.
struct SystemShape {
    /// The lines of the promises, without those that an outbox adds.
    promises: BTreeSet<String>,
    services: BTreeSet<String>,
}

impl SystemShape {
    fn of(text: &str) -> SystemShape {
        let outline = Outline::new(text);
        let lines = outline.declared("promise").flat_map(|promise| {
            let excuses = promise.children.iter().filter(|line| line.is("unless"));
            std::iter::once(promise).chain(excuses)
        });
        let as_exactly_one = |line: &Block<'_>| {
            let code = outline.code(&line.words);
            code.replace("at least one", "one").replace("at most one", "one")
        };
        SystemShape {
            promises: lines.map(as_exactly_one).collect(),
            services: outline
                .declared("service")
                .map(|service| service.name().to_owned())
                .collect(),
        }
    }

    /// True if no promise is new, and no service has another name. A relay may have come or gone.
    fn can_follow(&self, earlier: &SystemShape) -> bool {
        let has_same_names = self.services.is_superset(&earlier.services) || self.services.is_subset(&earlier.services);
        self.promises.is_subset(&earlier.promises) && has_same_names
    }
}
