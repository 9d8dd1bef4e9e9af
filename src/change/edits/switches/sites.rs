//! The table of the functions that find the sites of each kind of switch.

use super::site::{OFF, Site};
use super::{SwitchKind, ack, declarations, inbox, locks, mark, outbox};
use crate::base::sorting::SharedSort;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::writing::borders::{nests_transactions, with_rollbacks, with_transactions_in_caller};
use crate::language::outline::Body;

/// The sites of a kind, in the order of their keys.
pub fn sites<'d>(kind: SwitchKind, editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let sites = plain_sites(kind, editable, bodies);
    if ![SwitchKind::Outbox, SwitchKind::Inbox, SwitchKind::Locks].contains(&kind) {
        return sites;
    }
    sites.into_iter().map(|site| through_methods(editable, site)).collect()
}

/// Lets a switch that sets borders take over the transaction of a method, and end its own in error handlers.
fn through_methods<'d>(editable: &'d Editable<'d>, site: Site<'d>) -> Site<'d> {
    let (key, kind, line, plain) = (site.key(), site.kind, site.line, site.change);
    let change = move |choice: &str| {
        if [OFF, locks::NONE].contains(&choice) {
            return plain(choice);
        }
        let text = plain(choice)
            .filter(|text| !nests_transactions(editable, text))
            .or_else(|| {
                let block = *editable.path_to(line).get(1)?;
                let callers = [block, editable.trigger_of(block)?];
                let (hoisted, scenario) = callers
                    .into_iter()
                    .find_map(|caller| with_transactions_in_caller(editable, caller))?;
                changed(&Editable::new(&hoisted, &scenario), kind, &key, choice)
            });
        Some(with_rollbacks(editable, text?))
    };
    Site {
        change: Box::new(change),
        ..site
    }
}

fn changed(editable: &Editable<'_>, kind: SwitchKind, key: &str, choice: &str) -> Option<String> {
    let bodies = editable.bodies();
    let sites = plain_sites(kind, editable, &bodies);
    (sites.iter().find(|site| site.key() == key)?.change)(choice)
}

fn plain_sites<'d>(kind: SwitchKind, editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let mut sites = match kind {
        SwitchKind::Outbox => outbox::sites(editable, bodies),
        SwitchKind::Mark => mark::sites(editable, bodies),
        SwitchKind::Inbox => inbox::sites(editable, bodies),
        SwitchKind::Ack => ack::sites(editable, bodies),
        SwitchKind::Key => declarations::keys(editable),
        SwitchKind::Instances => declarations::instances(editable),
        SwitchKind::Locks => locks::sites(editable, bodies),
        SwitchKind::Renew => declarations::renewals(editable, bodies),
        SwitchKind::Broker => declarations::brokers(editable),
    };
    sites.sort_shared_by_key(|site| site.line);
    // Two triggers can lead to one handler.
    sites.dedup_by_key(|site| site.line);
    sites.sort_shared_by_key(|site| site.only_calls_services);
    let names: Vec<(&str, &str)> = sites.iter().map(|site| (site.party, site.detail)).collect();
    for (index, site) in sites.iter_mut().enumerate() {
        let siblings = names.iter().filter(|(party, _)| *party == site.party).count();
        let twins = names.iter().filter(|name| **name == names[index]).count();
        site.number = names[..=index].iter().filter(|(party, _)| *party == site.party).count();
        site.subject = match (siblings, twins) {
            (1, _) => site.party.to_owned(),
            (_, 1) if !site.detail.is_empty() => format!("{}, {}", site.party, site.detail),
            _ => format!("{} {}", site.party, site.number),
        };
    }
    sites
}
