//! A process that has ended for good, and the service that stands in for it: another one that still runs, and writes to the same places.

use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::base::fact::EventId;
use crate::base::sorting::Inserting;
use crate::model::program::{Relation, Service};
use std::collections::BTreeSet;

impl TraceQuery<'_> {
    /// Says that no other process does the work of the one that ends in this event. `None` if one does.
    pub fn not_restarted(&self, end: EventId) -> Option<Reason> {
        say!(self, [end] => why_not_restarted(clause(self.incident(end)))).filter(|_| !self.has_stand_in(end))
    }

    pub fn has_stand_in(&self, end: EventId) -> bool {
        let Some(ended) = self.who(end).and_then(|who| self.service(who)) else {
            return false;
        };
        let work = self.places_written_by(ended);
        let mut services = self.program.processes();
        !work.is_empty()
            && services.any(|(_, service, mut instances)| {
                service.name != ended.name
                    && instances.any(|instance| self.trace.last.instance(instance).up)
                    && self.places_written_by(service) == work
            })
    }

    fn places_written_by(&self, service: &Service) -> BTreeSet<Relation> {
        let requests = service.requests();
        requests
            .flat_map(|(.., request)| self.program.written_by(request))
            .inserted()
    }
}
