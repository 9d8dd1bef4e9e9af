//! A seeded user of the page: it does what the page offers at that moment, as a person would.

use super::random::Random;
use super::storages::Storages;
use crashpoint::app::comparison;
use crashpoint::app::core::command::{Command, Effect, Opening};
use crashpoint::app::core::session::Tab;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::app::playback::PlaybackMessage;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::switches::SwitchesMessage;
use crashpoint::app::switches::view::TrayContent;
use crashpoint::app::timeline::TimelineMessage;
use crashpoint::app::{Model, PageMessage, View, editor, open, redraw, update, view};
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::FaultFilter;

/// Presets beside the stories: other faults, products, several promises, a doubt.
const OTHERS: [&str; 8] = ["O3", "O13", "O15", "P1", "P7", "P4-key", "B2", "C37-ok"];

/// Name, weight, and the action.
type Action = (&'static str, u64, fn(&mut RandomUser) -> Option<()>);

pub struct RandomUser {
    pub model: Model,
    /// As the page would have it: drawn again only as far as each update asks.
    pub shown: View,
    pub storages: Storages,
    random: Random,
}

pub fn front_page(language: Language) -> Model {
    open(&Storages::default().start(language)).0
}

/// Computes slices until the result and the open dialog are complete; the rest may be unfinished. Returns false if they were.
pub fn compute(model: &mut Model) -> bool {
    let is_pending = |model: &Model| {
        let session = &model.session;
        let is_asked = model.share_menu.is_pending() || model.result.needs_changes(session);
        is_asked
            || model.switches.needs_row(session)
            || session.long_run.is_some()
            || model.result.design.is_pending(session)
    };
    let was_pending = is_pending(model);
    while is_pending(model) {
        update(model, PageMessage::NextSlice);
    }
    was_pending
}

impl RandomUser {
    pub fn new(seed: u64) -> RandomUser {
        let model = front_page(Language::ALL[seed as usize % 2]);
        let mut user = RandomUser {
            shown: view(&model),
            model,
            storages: Storages::default(),
            random: Random::new(seed),
        };
        user.reload();
        user.open_preset();
        user.wait();
        user
    }

    pub fn send(&mut self, message: impl Into<PageMessage>) -> Vec<Effect> {
        let result = update(&mut self.model, message);
        self.shown = redraw(&self.model, &self.shown, result.redraw);
        self.carry_out(&result.effects);
        result.effects
    }

    fn carry_out(&mut self, effects: &[Effect]) {
        let answers = Vec::from_iter(effects.iter().filter_map(|effect| self.storages.carry_out(effect)));
        for answer in answers {
            self.send(answer);
        }
    }

    /// Loads the page again in the same tab.
    pub fn reload(&mut self) {
        let (model, effects) = open(&self.storages.start(self.model.session.language));
        (self.shown, self.model) = (view(&model), model);
        self.carry_out(&effects);
    }

    /// Waits for the result, and for the dialog that is open.
    pub fn wait(&mut self) {
        if compute(&mut self.model) {
            self.send(PageMessage::Pause);
        }
    }

    /// Does one thing, and returns its name. It may find nothing to do it to.
    pub fn act(&mut self) -> &'static str {
        const ACTIONS: [Action; 14] = [
            ("open", 10, RandomUser::open_preset),
            ("drag", 25, RandomUser::drag),
            ("add", 8, RandomUser::add_fault),
            ("remove", 10, RandomUser::remove_fault),
            ("switch", 12, RandomUser::switch),
            ("apply", 2, RandomUser::press_the_card),
            ("type", 8, RandomUser::type_text),
            ("undo", 10, |user| user.press(Command::Undo)),
            ("redo", 5, |user| user.press(Command::Redo)),
            ("step", 5, |user| user.press(PlaybackMessage::StepBack)),
            ("look", 4, RandomUser::choose_tab),
            ("show the run", 6, RandomUser::show_doubt),
            ("reload", 5, |user| {
                user.reload();
                Some(())
            }),
            ("share", 1, |user| user.press(Command::Act("share"))),
        ];
        self.do_one_of(&ACTIONS)
    }

    /// The same, but only with the timeline, the switches and the player.
    #[allow(dead_code, reason = "each test program uses its own part")]
    pub fn change_the_run(&mut self) -> &'static str {
        self.do_one_of(&[
            ("drag", 6, RandomUser::drag),
            ("add", 5, RandomUser::add_fault),
            ("remove", 3, RandomUser::remove_fault),
            ("switch", 2, RandomUser::switch),
            ("undo", 4, |user| user.press(Command::Undo)),
            ("redo", 1, |user| user.press(Command::Redo)),
            ("back", 2, |user| user.press(PlaybackMessage::StepBack)),
            ("forward", 2, |user| user.press(PlaybackMessage::StepForward)),
        ])
    }

    fn do_one_of(&mut self, actions: &[Action]) -> &'static str {
        if self.shown.overlay.is_some() {
            self.send(Command::Show(None));
        }
        let weighted = actions.iter().flat_map(|action| (0..action.1).map(move |_| action));
        let (name, _, action) = **self.random.choose(&Vec::from_iter(weighted)).expect("an action");
        action(self);
        self.wait();
        name
    }

    fn press(&mut self, message: impl Into<PageMessage>) -> Option<()> {
        self.send(message);
        Some(())
    }

    fn open_preset(&mut self) -> Option<()> {
        let stories = PATTERNS.iter().flat_map(|pattern| pattern.stories);
        let id = **self.random.choose(&Vec::from_iter(stories.chain(&OTHERS)))?;
        self.send(Command::Kept);
        self.send(Command::Open(Opening::Preset(id.into())));
        Some(())
    }

    /// Opens a text, follows any of its items, and adds a crash.
    #[allow(dead_code, reason = "each test program uses its own part")]
    pub fn open_text(&mut self, text: &str) {
        self.send(Command::Open(Opening::Design(text.into())));
        self.wait();
        if let Some(items) = self.shown.timeline.items.clone() {
            let index = self.random.below(items.list.len() as u64) as usize;
            self.send(Command::FollowItem(Some(index)));
        }
        self.send(TimelineMessage::AddFault(FaultFilter::CRASH));
        self.wait();
    }

    /// Pastes a text over the whole editor.
    #[allow(dead_code, reason = "each test program uses its own part")]
    pub fn paste(&mut self, text: &str) {
        self.send(Command::Paste(text.into()));
        self.send(Command::EditDone);
        self.wait();
    }

    /// Opens the run of the first doubt.
    pub fn show_doubt(&mut self) -> Option<()> {
        if !self.shown.verdict.has_doubt {
            return None;
        }
        self.press(ResultMessage::Accept(AdviceAction::ShowDoubt(0)))
    }

    fn drag(&mut self) -> Option<()> {
        let marker = self.random.choose(&self.shown.timeline.markers)?.id;
        self.send(TimelineMessage::DragStart(marker));
        for _ in 0..=self.random.below(3) {
            let lane = self.random.below(self.shown.timeline.lanes.len() as u64) as usize;
            let position = self.random.below(2 * self.shown.timeline.columns.len() as u64 + 2) as i32;
            self.send(TimelineMessage::DragOver { lane, position });
        }
        let ends = [TimelineMessage::DragEnd, TimelineMessage::DragCancel];
        let end = ends[usize::from(self.random.percent(10))].clone();
        self.send(end);
        Some(())
    }

    fn add_fault(&mut self) -> Option<()> {
        let filter = self
            .random
            .choose(&self.shown.timeline.fault_filter.choices)?
            .filter
            .clone();
        self.send(TimelineMessage::AddFault(filter));
        Some(())
    }

    fn remove_fault(&mut self) -> Option<()> {
        let marker = self
            .random
            .choose(&Vec::from_iter(0..self.model.session.loaded.faults.len()))
            .copied()?;
        self.send(TimelineMessage::RemoveMarker(marker));
        Some(())
    }

    fn switch(&mut self) -> Option<()> {
        let key = self
            .random
            .choose(&self.shown.switches.row.as_ref()?.entries)?
            .key
            .clone();
        self.send(SwitchesMessage::Toggle(key));
        let message = match &self.shown.switches.tray.clone()?.content {
            TrayContent::Choices(choices) => SwitchesMessage::Take(self.random.choose(choices)?.name.clone()),
            TrayContent::Slider(_) => SwitchesMessage::SetValue(*self.random.choose(&[1_000, 20_000, 90_000])?),
        };
        self.send(message);
        self.send(Command::EditDone);
        self.send(SwitchesMessage::Close);
        Some(())
    }

    /// *Fix it* and *Apply*, or *Show a failure*.
    fn press_the_card(&mut self) -> Option<()> {
        let CardAction::Accept(offer) = self.shown.verdict.action.clone() else {
            return None;
        };
        if matches!(offer.offer, AdviceAction::ShowDoubt(_)) {
            return None;
        }
        self.send(ResultMessage::Accept(offer.offer));
        if offer.offer == AdviceAction::ShowChanges {
            self.wait();
            let index = *self.random.choose(&Vec::from_iter(0..self.shown.changes.list.len()))?;
            self.send(ResultMessage::TakeChange(index));
        }
        Some(())
    }

    /// Deletes a line, repeats it, exchanges it with the next one, or mistypes it.
    fn type_text(&mut self) -> Option<()> {
        let text = self.model.session.text.clone();
        let mut lines = Vec::from_iter(text.lines().map(str::to_owned));
        let is_code = |index: &usize| !lines[*index].trim().is_empty() && !lines[*index].starts_with("--");
        let line = *self
            .random
            .choose(&Vec::from_iter((1..lines.len() - 1).filter(is_code)))?;
        match self.random.below(5) {
            0 => drop(lines.remove(line)),
            1 => lines.insert(line, lines[line].clone()),
            2 => lines[line].push_str(" oops"),
            _ => lines.swap(line, line + 1),
        }
        self.send(Command::Type((lines.join("\n") + "\n").into()));
        self.send(PageMessage::Pause);
        self.send(Command::EditDone);
        Some(())
    }

    fn choose_tab(&mut self) -> Option<()> {
        let tab = *self
            .random
            .choose(&[Tab::CLOSED, Tab::CLOSED, editor::TAB, comparison::TAB])?;
        self.send(Command::SelectTab(tab));
        Some(())
    }
}
