//! The room that a window gives the timeline beside the picture.

/// Height of the lanes where the window gives none.
pub const USUAL_HEIGHT: i32 = 340;
/// Height that the lanes may take on a page that scrolls.
const SCROLLING_HEIGHT: i32 = 520;
/// Height of the lanes on a phone whose page is not fitted to its window.
const PHONE_HEIGHT: i32 = 216;
const PHONE_WIDTH_MAX: i32 = 500;
/// The axis and three services.
const LEAST_LANES: i32 = 152;
/// A zigzag with two tables in a database, drawn in its smallest type.
const LEAST_PICTURE: i32 = 142;
const USUAL_PICTURE: i32 = 256;
/// With less height for lanes and picture, the page scrolls (`styles/layout.css`).
const FITTED_MIN: i32 = 250;

/// Room for the lanes with their names and the axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineRoom {
    pub width: i32,
    /// The height that leaves the picture whole.
    pub height: i32,
    /// The height that the lanes take before they scroll.
    pub height_max: i32,
    /// A phone: the timeline has a line for each burst of work.
    pub is_narrow: bool,
    /// The picture is a flow of cards, which cannot fold. Only the lowest form of the lanes may take more than `height`.
    pub is_above_cards: bool,
}

impl TimelineRoom {
    pub(super) fn without(self, height: i32) -> TimelineRoom {
        TimelineRoom {
            height: self.height - height,
            height_max: self.height_max - height,
            ..self
        }
    }

    pub(super) fn of_height(self, height: i32) -> TimelineRoom {
        TimelineRoom {
            height,
            height_max: height,
            ..self
        }
    }

    /// `heights` are that of the window for lanes and picture together, and the one that the picture asks for. An embedded page is
    /// as high as its content, and has none.
    pub fn within(width: i32, heights: Option<(i32, i32)>, is_narrow: bool) -> TimelineRoom {
        let height = match (heights, is_narrow) {
            (Some((both, picture)), true) => height_on_phone(both, picture),
            (Some((both, picture)), false) => height_beside(both, picture),
            (None, true) if width < PHONE_WIDTH_MAX => PHONE_HEIGHT,
            // An embed in a column of text shows all lanes.
            (None, true) => i32::MAX,
            (None, false) => USUAL_HEIGHT,
        };
        let height_max = match heights {
            _ if is_narrow => height,
            Some((both, _)) if both >= FITTED_MIN => height.max(both - LEAST_PICTURE),
            _ => SCROLLING_HEIGHT,
        };
        TimelineRoom {
            width,
            height,
            height_max,
            is_narrow,
            is_above_cards: false,
        }
    }

    /// The same room if the picture is a flow of cards. It gets its height before the lanes get more than they need.
    #[must_use]
    pub fn above_cards(self, (both, picture): (i32, i32)) -> TimelineRoom {
        if self.is_narrow || both < FITTED_MIN {
            return self;
        }
        TimelineRoom {
            height: (both - picture).max(LEAST_LANES),
            is_above_cards: true,
            ..self
        }
    }

    /// The room in which the lanes choose their form.
    pub(super) fn for_choice_of_form(self) -> TimelineRoom {
        if self.is_above_cards {
            self.of_height(self.height)
        } else {
            self
        }
    }
}

/// The lanes get what the picture leaves, but always the lane of the bolt and another.
fn height_on_phone(both: i32, picture: i32) -> i32 {
    const LEAST: i32 = 132;
    (both - picture).max(LEAST).max(both * 2 / 5)
}

/// The picture comes first, unless it is very high.
fn height_beside(both: i32, picture: i32) -> i32 {
    // A picture that scrolls anyway leaves half.
    let least = if picture > USUAL_PICTURE.max(both - LEAST_LANES) {
        LEAST_LANES.max(both / 2)
    } else {
        LEAST_LANES
    };
    (both - picture)
        .max((both - USUAL_PICTURE).min(USUAL_HEIGHT))
        .max(least)
}
