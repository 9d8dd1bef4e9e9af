//! An item with a generated uuid has one name. The expected names are derived from the texts.

use super::Run;
use crashpoint::base::texts::Language;
use crashpoint::judge::journey::ItemId;
use crashpoint::judge::verdict::{sentence, subject_label};

const SAGA: &str = include_str!("../../fixtures/size/saga.crash");
const FAN_OUT: &str = include_str!("../../fixtures/size/fan-out.crash");
const JOBS: &str = include_str!("../../fixtures/size/contract-jobs.crash");

fn crashed(text: &str, step: &str) -> Run {
    Run::of(&format!("{text}crash after {step} restart 5s\n"))
}

fn verdict(run: &Run) -> String {
    sentence(&run.assessment.findings[0], &run.scenario, Language::En)
}

fn crash_sentence(run: &Run) -> String {
    run.story(Language::En).sentence(run.event("crashes")).to_string()
}

#[test]
fn verdict_and_player_name_an_item_by_its_arrival() {
    for (run, name) in [
        (crashed(SAGA, "seat-service.commit.2"), "trip 4"),
        (crashed(FAN_OUT, "courier-payouts.insert-payout_lines.2"), "delivery 2"),
        (Run::of(JOBS), "contract 3"),
        (Run::of(&JOBS.replace("gen_random_uuid", "uuidv7")), "contract 3"),
    ] {
        assert!(verdict(&run).to_lowercase().contains(name), "{}", verdict(&run));
        assert!(crash_sentence(&run).contains(name), "{}", crash_sentence(&run));
        for sentence in Language::ALL.into_iter().flat_map(|language| run.sentences(language)) {
            assert!(!sentence.contains('…'), "{sentence}");
        }
    }
}

#[test]
fn a_row_is_named_after_its_cause_whichever_of_them_has_a_serial_key() {
    let uuid = "id uuid primary key default gen_random_uuid()";
    let serial_contract = JOBS
        .replacen(uuid, "id serial primary key", 1)
        .replace("contract_id uuid", "contract_id int");
    let serial_job = JOBS.replace(&format!("jobs ({uuid}"), "jobs (id serial primary key");
    for text in [
        &serial_contract,
        &serial_contract.replace("contract_id", "owner"),
        &serial_job,
    ] {
        let said = verdict(&Run::of(text));
        assert!(said.to_lowercase().contains("the job of contract 3 "), "{said}");
    }
}

#[test]
fn an_item_that_is_rolled_back_keeps_its_number() {
    let run = Run::of(&JOBS.replace("worker.call-signer.3 restart 5s", "api.insert-jobs.2 restart 100ms"));
    let names = (0..run.journeys.items().len()).map(|item| run.journeys.name(ItemId(item), Language::En));
    assert_eq!(
        Vec::from_iter(names),
        ["contract 1", "contract 2", "contract 3", "contract 4"]
    );
    assert!(crash_sentence(&run).contains("contract 2"));
}

#[test]
fn the_subject_of_a_report_keeps_its_uuid() {
    let run = Run::of(JOBS);
    let label = subject_label(&run.assessment.findings[0].subject, &run.scenario.program);
    assert_eq!(label, "job 00000000-0000-4000-8000-000000000006");
}
