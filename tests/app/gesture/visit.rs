//! One page in five windows. Each message is drawn in all of them, as the components of the timeline and the picture do.

use crashpoint::app::picture::fit;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::timeline::TimelineMessage;
use crashpoint::app::timeline::layout::{Band, Sight, TimelineRoom};
use crashpoint::app::timeline::view::PreviewCell;
use crashpoint::app::{self, Model, PageMessage, Redraw, View};
use crashpoint::engine::simulation::FaultFilter;

/// Lengths are in the units of the drawing. The heights are about those that Chromium leaves below a high result card.
pub struct Window {
    pub name: &'static str,
    pub width: i32,
    /// The height that lanes and picture share.
    pub height: i32,
    /// A phone, or a window with the editor.
    pub is_cramped: bool,
}

const WINDOWS: [Window; 5] = [
    Window {
        name: "1366 × 680",
        width: 1366,
        height: 400,
        is_cramped: false,
    },
    Window {
        name: "1366 × 680 with the editor",
        width: 926,
        height: 390,
        is_cramped: true,
    },
    Window {
        name: "1920 × 1080",
        width: 1440,
        height: 542,
        is_cramped: false,
    },
    Window {
        name: "1920 × 1080 with the editor",
        width: 990,
        height: 542,
        is_cramped: true,
    },
    Window {
        name: "390 × 664",
        width: 390,
        height: 380,
        is_cramped: true,
    },
];
pub const LAPTOP: usize = 0;
pub const LARGE: usize = 2;
pub const PHONE: usize = 4;

impl Window {
    pub fn is_narrow(&self) -> bool {
        self.width < 700
    }

    pub fn picture_width(&self) -> i32 {
        self.width - if self.is_narrow() { 8 } else { 32 }
    }
}

pub struct Screen {
    pub window: Window,
    room: TimelineRoom,
    pub band: Band,
    scrolled: i32,
}

impl Screen {
    pub fn sight<'a>(&'a self, view: &'a View) -> Sight<'a> {
        Sight::new(&view.timeline, &self.band, self.scrolled)
    }

    fn draw(&mut self, view: &View) {
        self.band = Band::of(&view.timeline, self.room, Some(&self.band));
        if !view.timeline.dragging {
            self.scrolled = self.sight(view).at_result().scrolled;
        }
    }

    /// The places of all dots.
    pub fn dot_places(&self) -> Vec<(i32, i32)> {
        let mut places = Vec::new();
        for row in &self.band.sheet.rows {
            let dots = row.dots.iter().flat_map(|dots| &dots.list);
            places.extend(dots.map(|dot| (dot.x, row.place.strip_y())));
        }
        places
    }
}

pub struct Visit {
    pub model: Model,
    pub view: View,
    pub screens: [Screen; 5],
}

impl Visit {
    pub fn of(model: Model) -> Visit {
        let view = app::view(&model);
        let screens = WINDOWS.map(|window| {
            let heights = (window.height, fit::wanted_height(&view.picture, window.picture_width()));
            let mut room = TimelineRoom::within(window.width, Some(heights), window.is_narrow());
            if fit::has_cards(&view.picture) {
                room = room.above_cards(heights);
            }
            let mut screen = Screen {
                band: Band::of(&view.timeline, room, None),
                window,
                room,
                scrolled: 0,
            };
            screen.draw(&view);
            screen
        });
        Visit { model, view, screens }
    }

    /// A text without a crash gets one by *Show a failure* or by the spare bolt.
    pub fn with_bolt(model: Model) -> Visit {
        let mut visit = Visit::of(model);
        if visit.view.timeline.markers.is_empty() {
            match visit.view.timeline.is_excerpt {
                true => visit.send(ResultMessage::Accept(AdviceAction::ShowFailure)),
                false => visit.send(TimelineMessage::AddFault(FaultFilter::CRASH)),
            }
        }
        visit.wait();
        visit
    }

    pub fn send(&mut self, message: impl Into<PageMessage>) {
        let redraw = app::update(&mut self.model, message).redraw;
        self.draw(redraw);
    }

    /// Waits for the count of the design and for the dots.
    pub fn wait(&mut self) {
        crate::generated_systems::settle(&mut self.model);
        self.draw(Redraw::Everything);
    }

    pub fn draw(&mut self, redraw: Redraw) {
        self.view = app::redraw(&self.model, &self.view, redraw);
        for screen in &mut self.screens {
            screen.draw(&self.view);
        }
    }

    /// All crash points, each with its lane.
    pub fn dots(&self) -> Vec<(usize, PreviewCell)> {
        let mut all = Vec::new();
        for (index, lane) in self.view.timeline.lanes.iter().enumerate() {
            let cells = lane.strip.iter().flat_map(|strip| strip.cells.iter());
            all.extend(cells.map(|cell| (index, cell.clone())));
        }
        all
    }

    /// Asserts that no dot moves while the bolt is held, and that the band keeps its height.
    pub fn drop_on(&mut self, lane: usize, dot: &PreviewCell) {
        let heights = self.screens.each_ref().map(|screen| screen.band.height);
        let places = self.screens.each_ref().map(Screen::dot_places);
        self.send(TimelineMessage::DragStart(0));
        self.send(TimelineMessage::DragOver {
            lane,
            position: dot.position,
        });
        assert_eq!(self.screens.each_ref().map(Screen::dot_places), places, "{}", dot.title);

        self.send(TimelineMessage::DragEnd);
        self.wait();
        assert_eq!(
            self.screens.each_ref().map(|screen| screen.band.height),
            heights,
            "{}",
            dot.title
        );
    }

    /// Drops the bolt on the first dot whose title has these words.
    pub fn drop_at(&mut self, words: &str) {
        let dots = self.dots();
        let found = dots.iter().find(|(_, dot)| dot.title.contains(words));
        let (lane, dot) = found.unwrap_or_else(|| panic!("no dot says “{words}”: {dots:?}"));
        self.drop_on(*lane, dot);
    }
}
