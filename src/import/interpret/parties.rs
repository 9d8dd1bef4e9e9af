//! The rows of the parties.

use super::propose::hints::{acks_on_receipt, is_in_memory};
use super::propose::parties::{PartyStanding, standings};
use super::{Reading, readings};
use crate::import::PartyRole::{self, Broker, Cache, Database, Service};
use crate::import::outline::{Hints, OutlineParty};
use crate::import::read::diagram::{DeclaredKind, Diagram, Participant};
use crate::import::read::reader::addressed;
use crate::import::table::comments::TableComment;
use crate::import::table::slips::Slip;
use crate::import::table::vocabulary::{LIKE, PART_OF, ROLES, meaning_of, word, word_of};
use crate::import::table::{Row, RowId, RowState};

use crate::model::program::product::{self, Product};

/// Parties that a row offers as the whole of its own.
const WHOLES_MAX: usize = 12;

impl Reading {
    /// Returns the parties, and for each the one that it is a part of, or itself.
    pub(super) fn read_parties(&mut self, diagram: &Diagram) -> (Vec<OutlineParty>, Vec<usize>) {
        let words = words(diagram);
        let comments = self.party_comments(&words);
        let said: Vec<Option<PartyStanding>> = comments.iter().map(|comment| comment.as_ref()?.said).collect();
        let proposed = standings(diagram, &said);
        let uncommented = standings(diagram, &vec![None; said.len()]);
        let is_corrected = |party: &usize| said[*party].is_some_and(|said| said != uncommented[*party].0);
        self.corrected = (0..said.len()).filter(is_corrected).collect();
        let standings: Vec<PartyStanding> = said
            .iter()
            .zip(&proposed)
            .map(|(said, (own, _))| said.unwrap_or(*own))
            .collect();
        let name = |standing: PartyStanding| match standing {
            PartyStanding::Role(role) => word_of(&ROLES, role).to_owned(),
            PartyStanding::Part(whole) => format!("{PART_OF}{}", words[whole]),
        };
        let (mut parties, mut wholes) = (Vec::new(), Vec::new());
        for (party, participant) in diagram.participants.iter().enumerate() {
            let (line, label) = (participant.line, participant.short_label());
            let (whole, role) = whole_of(&standings, party).unwrap_or_else(|| {
                self.table.errors.push(Slip::Role(PART_OF.trim().to_owned()).at(line));
                (party, Service)
            });
            let is_broker = standings[party] == PartyStanding::Role(Broker);
            let product = self
                .product(participant, comments[party].as_ref())
                .filter(|_| is_broker);
            let like = |product: &Product| format!("{}{LIKE}{}", name(standings[party]), product.name);
            let meaning = product.map_or_else(|| name(standings[party]), like);
            let mut row = Row::guess(RowId::Party(party), line, label, &meaning);
            let has_parts = |other: &usize| {
                *other != party && matches!(standings[*other], PartyStanding::Role(Service | Database | Broker))
            };
            let others = (0..words.len())
                .filter(has_parts)
                .take(WHOLES_MAX)
                .map(PartyStanding::Part);
            row.offer(
                ROLES
                    .iter()
                    .map(|(role, _)| PartyStanding::Role(*role))
                    .chain(others)
                    .map(name)
                    .chain(product::all().iter().filter(|_| is_broker).map(like)),
            );
            row.prefix = format!("{} is ", words[party]);
            let whole_label = (whole != party).then(|| &*diagram.participants[whole].label);
            row.readings.push(readings::of_party(line, role, whole_label, product));
            // A confirmed diagram needs no comment for a service that its arrows show.
            let is_declared = participant.declared != DeclaredKind::Plain && product.is_none();
            let is_certain = proposed[party].1 && (is_declared || self.comments.are_complete());
            match &comments[party] {
                Some(comment) if comment.said.is_none() => row.comment = Some(comment.line),
                Some(comment) => row.follow(Some(comment)),
                None if is_certain => row.state = RowState::Certain,
                None => self.require_comment(line),
            }
            self.table.rows.push(row);
            parties.push(OutlineParty {
                label: label.to_owned(),
                word: words[party].clone(),
                role,
                product,
                is_in_memory: matches!(role, Broker | Database | Cache) && is_in_memory(&participant.label),
                hints: Hints {
                    acks_on_receipt: acks_on_receipt(&participant.label),
                    ..Hints::default()
                },
            });
            wholes.push(whole);
        }
        (parties, wholes)
    }

    /// Returns the product that the comment of a party names or, in a draft without that comment, the one that its label names.
    fn product(
        &self,
        participant: &Participant,
        comment: Option<&TableComment<Option<PartyStanding>>>,
    ) -> Option<&'static Product> {
        let Some(comment) = comment else {
            let proposes = !self.comments.are_complete();
            return product::mentioned_in(&format!("{} {}", participant.label, participant.id)).filter(|_| proposes);
        };
        let own = self.comments.parties.iter().find(|own| own.line == comment.line)?;
        product_of(&own.said.1)
    }

    /// Returns the comment of each party. It says nothing if it has a slip.
    fn party_comments(&mut self, words: &[String]) -> Vec<Option<TableComment<Option<PartyStanding>>>> {
        let named = |name: &str| {
            words
                .iter()
                .position(|word| word == name)
                .ok_or(Slip::NoParty(name.to_owned()))
        };
        let mut comments = vec![None; words.len()];
        for comment in self.comments.parties.clone() {
            let (name, role) = &comment.said;
            let standing = match role.strip_prefix(PART_OF) {
                Some(whole) => named(whole).map(PartyStanding::Part),
                None if product_of(role).is_some() => Ok(PartyStanding::Role(Broker)),
                None if role.contains(LIKE) => Err(Slip::Product(role.clone())),
                None => meaning_of(&ROLES, role)
                    .map(PartyStanding::Role)
                    .ok_or(Slip::Role(role.clone())),
            };
            match named(name) {
                Ok(party) if comments[party].is_some() => self.refuse(&comment, Slip::Misplaced),
                Ok(party) => {
                    comments[party] = Some(comment.with(standing.map_err(|slip| self.refuse(&comment, slip)).ok()))
                }
                Err(slip) => self.refuse(&comment, slip),
            }
        }
        comments
    }
}

/// Reads `broker like kafka`.
fn product_of(role: &str) -> Option<&'static Product> {
    let (role, name) = role.split_once(LIKE)?;
    product::find(&name.to_lowercase()).filter(|_| meaning_of(&ROLES, role) == Some(Broker))
}

/// Returns the name that comments use for each participant.
fn words(diagram: &Diagram) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for (number, participant) in (1..).zip(&diagram.participants) {
        let own = word(&participant.id);
        // A comment that begins with `skip` leaves the diagram out.
        let is_taken = own.is_empty() || words.contains(&own) || addressed(&format!("crashpoint: {own}")).is_none();
        words.push(if is_taken { format!("party{number}{own}") } else { own });
    }
    words
}

/// `None` if parties are parts of each other.
fn whole_of(standings: &[PartyStanding], mut party: usize) -> Option<(usize, PartyRole)> {
    for _ in standings {
        match standings[party] {
            PartyStanding::Role(role) => return Some((party, role)),
            PartyStanding::Part(whole) => party = whole,
        }
    }
    None
}
