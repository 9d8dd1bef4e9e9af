//! Outside parties whose call is a mail.

use crate::model::program::{Relation, Scenario};

const WORDS: [&str; 9] = [
    "mail", "mails", "mailer", "email", "emails", "smtp", "sendgrid", "postmark", "mailgun",
];

/// True if a word of its name says so: `mailer2`, `mail_server`, but not `Mailchimp`.
pub(crate) fn is_mailer(party: &str) -> bool {
    let mut words = party.split(|letter: char| !letter.is_alphabetic());
    words.any(|word| WORDS.iter().any(|known| word.eq_ignore_ascii_case(known)))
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
