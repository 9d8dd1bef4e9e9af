//! Where the second copy of a message comes from in a real system.

use crate::base::texts::{self, Language};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Program, Request, TransactionAction, TriggerKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CopySource {
    StandardSqs,
    Sender,
    Redelivery { has_lease: bool },
    SenderOrRedelivery { has_lease: bool },
}

impl CopySource {
    /// `None` if the queue makes no copies, or the design rules out each source.
    pub fn of(program: &Program, queue: u16) -> Option<CopySource> {
        let schema = &program.queues[usize::from(queue)];
        if !schema.rules.stores_messages() {
            return None;
        }
        let product = program.brokers[usize::from(schema.broker)].product;
        if product.is_some_and(|product| product.name == "sqs") {
            return Some(CopySource::StandardSqs);
        }

        let has_lease = schema.rules.lease.is_some();
        let drops_repeats = schema.rules.dedupe.is_some();
        let survives_redelivery = receivers(program, queue).all(|block| works_only_with_ack(program, block));
        match (drops_repeats, survives_redelivery) {
            (true, true) => None,
            (true, false) => Some(CopySource::Redelivery { has_lease }),
            (false, true) => Some(CopySource::Sender),
            (false, false) => Some(CopySource::SenderOrRedelivery { has_lease }),
        }
    }

    pub fn sentence(self, language: Language) -> String {
        let sender = texts::copy_if_sent_again(language);
        match self {
            CopySource::StandardSqs => texts::copy_from_sqs(language).to_owned(),
            CopySource::Sender => texts::copy_from(language, &sender),
            CopySource::Redelivery { has_lease } => texts::copy_from(language, &redelivery(has_lease, language)),
            CopySource::SenderOrRedelivery { has_lease } => {
                texts::copy_from_either(language, &sender, &redelivery(has_lease, language))
            }
        }
    }
}

pub(super) fn receivers(program: &Program, from: u16) -> impl Iterator<Item = TriggerBlock> {
    TriggerBlock::all(program)
        .filter(move |block| matches!(block.kind(program), TriggerKind::Receive { queue, .. } if *queue == from))
}

/// True if the acknowledgement comes first, or commits together with all the work. A delivery that ends early then leaves no effect.
fn works_only_with_ack(program: &Program, block: TriggerBlock) -> bool {
    let (mut has_transaction, mut works_elsewhere) = (false, false);
    let entry = block.range(program).start;
    for (pc, _, request) in block.steps(program) {
        match request {
            Request::Ack(_) if pc == entry => return true,
            Request::Transaction {
                action: TransactionAction::Prepare(_),
                ..
            } => return true,
            Request::Transaction { .. } => has_transaction = true,
            Request::Sql { .. } | Request::CallOutside { .. } | Request::CallService { .. } => works_elsewhere = true,
            _ => {}
        }
    }
    has_transaction && !works_elsewhere
}

fn redelivery(has_lease: bool, language: Language) -> &'static str {
    match has_lease {
        true => texts::copy_if_lease_ends(language),
        false => texts::copy_if_connection_ends(language),
    }
}
