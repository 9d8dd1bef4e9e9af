//! The scenario of a seed: a design, and faults at steps that its run reaches.

use super::EVENTS_MAX;
use super::grammar::{Grammar, Writer};
use crate::support;
use crashpoint::engine::simulation::trace::StepOccurrence;
use crashpoint::engine::simulation::{FaultFilter, run};
use crashpoint::judge::load;
use crashpoint::model::program::{Scenario, product};

/// Writes into the caller's text, which stays if one of the runs here panics.
pub fn write(grammar: &Grammar, seed: u64, text: &mut String) {
    let mut writer = Writer::new(grammar, seed);
    // Without a product every rule of a queue has its effect.
    let products = product::all().iter().map(|product| product.name);
    let products: Vec<&str> = products.chain(["none"; 4]).collect();
    let product = writer.random.pick(&products);
    writer.set("product", product);
    *text = writer.write("scenario");
    for _ in 0..writer.random.below(4) {
        let Ok(scenario) = load::read(text) else { break };
        text.extend(fault_line(&mut writer, &scenario));
    }
}

/// Returns a fault for a step of the run with the earlier faults, so that it can strike a retry or a restart, too.
fn fault_line(writer: &mut Writer<'_>, scenario: &Scenario) -> Option<String> {
    let program = &scenario.program;
    let trace = run(program, &support::faults(scenario), EVENTS_MAX / 4);
    let sites = |filter: &FaultFilter| -> Vec<StepOccurrence> {
        let fits = |visit: &StepOccurrence| {
            let has_party = visit.party.is_some() || !filter.kind.names_party();
            has_party && filter.reaches(visit.injectable) && filter.fits(program, visit.step)
        };
        trace.visits.iter().copied().filter(fits).collect()
    };
    let mut filters = FaultFilter::all_named();
    filters.retain(|filter| !sites(filter).is_empty());
    let filter = writer.random.choose(&filters)?;
    let visit = *writer.random.choose(&sites(filter))?;
    let step = program.step_name(visit.step)?;
    writer.set("kind", filter.kind.name());
    writer.set("step", &step.to_string());
    writer.set("process", &step.process().to_string());
    writer.set("service", &step.service);
    if let Some(party) = visit.party {
        writer.set("party", program.party_name(party));
    }
    Some(writer.write("fault"))
}
