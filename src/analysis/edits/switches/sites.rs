//! The table of the functions that find the sites of each kind of switch.

use super::site::Site;
use super::{SwitchKind, ack, declarations, inbox, locks, mark, outbox};
use crate::analysis::edits::table::Editable;
use crate::base::sorting::SharedSort;
use crate::language::outline::Body;

/// The sites of a kind, in the order of the text.
pub fn sites<'d>(kind: SwitchKind, editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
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
