//! A program without the parts that go.

use crate::model::program::part::Part;
use crate::model::program::{Program, Relation, Request};

#[derive(Clone, Copy)]
pub(super) struct Remainder<'p> {
    pub program: &'p Program,
    pub removed: &'p [Part],
}

impl Remainder<'_> {
    pub fn has(self, relation: Relation) -> bool {
        !self.removed.contains(&Part::of_relation(relation))
    }

    pub fn relations(self) -> impl Iterator<Item = Relation> {
        self.program.relations().filter(move |relation| self.has(*relation))
    }

    /// The names of those relations that stay.
    pub fn names(self, relations: impl IntoIterator<Item = Relation>) -> Vec<String> {
        let remaining = relations.into_iter().filter(|relation| self.has(*relation));
        remaining.map(|relation| self.program.relation_name(relation)).collect()
    }

    /// True for a call of a removed service, and for a request that writes only to removed parts.
    pub fn lacks_targets_of(self, request: &Request) -> bool {
        if let Request::CallService { service, .. } = request {
            return self.removed.contains(&Part::Service(*service));
        }
        let targets = self.program.written_by(request);
        !targets.is_empty() && !targets.into_iter().any(|target| self.has(target))
    }
}
