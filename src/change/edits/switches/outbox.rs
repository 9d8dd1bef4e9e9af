//! The switch between sending directly and sending through an outbox.

use super::SwitchKind;
use super::site::{OFF, ON, Site};
use crate::change::edits::outbox::{direct_requests, sent_directly, stored};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::{Outbox, outboxes};
use crate::change::edits::reading::relay::relays;
use crate::change::edits::reading::requests::{calls_service, is_request, request_groups, target};
use crate::change::edits::reading::words::{does, is_inline, located};
use crate::language::outline::{Block, Body, Words};
use std::rc::Rc;

pub fn sites<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let stored = outboxes(editable).into_iter().map(Rc::new);
    let mut sites = Vec::from_iter(stored.flat_map(|outbox| of_outbox(editable, bodies, &outbox)));
    let (relays, marking) = (relays(editable), super::mark::sites(editable, bodies));
    for outermost in bodies.iter().filter(|body| body.is_outermost()) {
        let pass = editable.pass_of(outermost.trigger);
        if pass
            .iter()
            .any(|line| marking.iter().any(|site| site.line == line.line))
        {
            continue;
        }
        let requests = direct_requests(editable, &relays, outermost.trigger);
        let is_direct = |line: &Block<'_>| requests.iter().any(|request| request.line == line.line);
        for body in bodies.iter().filter(|body| body.trigger.line == outermost.trigger.line) {
            let groups = request_groups(editable, body).into_iter();
            let groups = groups.map(|group| Vec::from_iter(group.iter().map(|request| request.block)));
            let in_branch_lines = body
                .statements
                .iter()
                .filter(|own| is_inline(own.block) && !is_request(editable, own));
            let groups = groups.chain(in_branch_lines.map(|statement| vec![statement.block]));
            let direct = groups.filter(|group| is_direct(group[0]));
            sites.extend(direct.filter_map(|group| of_requests(editable, outermost, group, &requests)));
        }
    }
    sites
}

/// The site is named after the first of its requests that calls no service, if there is one.
fn site<'d>(
    editable: &'d Editable<'d>,
    line: &'d Block<'d>,
    sends: &[&'d Block<'d>],
    current: &str,
    change: impl Fn(&str) -> Option<String> + 'd,
) -> Option<Site<'d>> {
    let send = *sends.iter().min_by_key(|send| calls_service(editable, send))?;
    let at = (editable.path_to(line.line).first()?.name(), line.line);
    let site = Site::new(SwitchKind::Outbox, at, (current, &[OFF, ON]), change);
    Some(Site {
        only_calls_services: calls_service(editable, send),
        ..site.about(target(editable, send)).minor_if(does(send, &["call"]))
    })
}

/// A transaction around a branch would enclose the requests of its other branches, so these are stored with it.
fn of_requests<'d>(
    editable: &'d Editable<'d>,
    outermost: &'d Body<'d>,
    group: Vec<&'d Block<'d>>,
    direct: &[&'d Block<'d>],
) -> Option<Site<'d>> {
    let start = |line: &Block<'_>| line.words.span().start;
    let around = outermost
        .statements
        .iter()
        .find(|statement| statement.lines.contains(&start(group[0])))?;
    let mut requests = direct.to_vec();
    requests.retain(|line| around.lines.contains(&start(line)) || group.iter().any(|own| own.line == line.line));
    site(editable, group[0], &group, OFF, move |_| {
        let triggers = [outermost.trigger, editable.trigger_of(outermost.trigger)?];
        triggers
            .into_iter()
            .find_map(|trigger| stored(editable, trigger, &requests))
    })
}

/// An outbox that an edit has written has a site for each insert, and any other has one for all.
fn of_outbox<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>], outbox: &Rc<Outbox<'d>>) -> Vec<Site<'d>> {
    let site_of = |inserts: Vec<&'d Block<'d>>, sends: &[&'d Block<'d>]| {
        let outbox = Rc::clone(outbox);
        site(editable, inserts[0], sends, ON, move |_| {
            sent_directly(editable, &outbox, &inserts)
        })
    };
    let sends: Option<Vec<_>> = outbox.inserts.iter().map(|insert| outbox.sends_of(insert)).collect();
    let Some(sends) = sends.filter(|_| outbox.has_own_form() || outbox.routes().is_some()) else {
        return Vec::from_iter(site_of(outbox.inserts.clone(), &outbox.relay().sends));
    };

    // The later inserts of a block leave with an earlier one, or its request would change places with theirs.
    let owner = |insert: &Block<'_>| located(bodies, insert).map(|(body, _)| body.owner.line);
    let sites = sends.iter().enumerate().filter_map(|(index, sends)| {
        let later = outbox.inserts[index..].iter().copied();
        site_of(
            later
                .filter(|insert| owner(insert) == owner(outbox.inserts[index]))
                .collect(),
            sends,
        )
    });
    sites.collect()
}
