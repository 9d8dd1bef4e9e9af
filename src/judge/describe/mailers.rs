//! Outside parties that sound as if they send messages to people.
//!
//! Most of them take no idempotency key. That is a guess from the name, so it only chooses words and the order of offers.

use crate::base::name_words::words;
use crate::model::program::{Relation, Scenario};

const MAILS: &str = "mail mails mailer email emails smtp newsletter sendgrid postmark mailgun sparkpost mandrill ses";
const OTHER_MESSAGES: &str = "sms twilio vonage whatsapp telegram slack pager fax fcm apns printer drucker";

/// True if its calls are told as mails: `mailer2`, `MailServer`, but not `Mailchimp`.
pub(crate) fn is_mailer(party: &str) -> bool {
    has_word_of(party, MAILS)
}

/// True for a mailer, and for a party such as `sms`.
pub(crate) fn reaches_people(party: &str) -> bool {
    is_mailer(party) || has_word_of(party, OTHER_MESSAGES)
}

fn has_word_of(name: &str, list: &str) -> bool {
    // `SendGrid` is one word, and `MailServer` has two.
    let parts = name.split(|letter: char| !letter.is_alphabetic());
    let mut words = parts.chain(words(name));
    words.any(|word| list.split(' ').any(|known| word.eq_ignore_ascii_case(known)))
}

/// The parties of a scenario whose calls are told as mails.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mailers(Vec<Relation>);

impl Mailers {
    pub fn of(scenario: &Scenario) -> Mailers {
        let parties = (0..).zip(&scenario.program.outsides);
        let mailers = parties.filter(|(_, party)| is_mailer(&party.record.name));
        Mailers(mailers.map(|(index, _)| Relation::Outside(index)).collect())
    }

    /// Selects the form of a sentence: the `only` mailer needs no name, one of `several` does. `None` for any other place.
    pub fn form(&self, place: Relation) -> Option<&'static str> {
        let form = if self.0.len() == 1 { "only" } else { "several" };
        self.0.contains(&place).then_some(form)
    }
}
