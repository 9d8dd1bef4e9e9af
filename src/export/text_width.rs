//! Widths of texts in pixels. Measuring would cost a layout for each text and needs a browser, so widths come from tables.
//!
//! The timeline and the system picture take the reader's font, and leave room for DejaVu Sans, the widest of the usual ones. Slides name
//! their font, Arial.

/// Font sizes of the timeline and the system picture, and of the name of a service.
pub const SMALL: i32 = 12;
pub const LARGE: i32 = 14;

/// DejaVu Sans at the size [`SMALL`]: tenths of a pixel for each character from the space to the tilde.
const REGULAR: [u8; 95] = [
    38, 48, 55, 101, 77, 114, 94, 33, 47, 47, 60, 101, 38, 44, 38, 41, 77, 77, 77, 77, 77, 77, 77, 77, 77, 77, 41, 41,
    101, 101, 101, 64, 120, 82, 83, 84, 93, 76, 69, 93, 91, 36, 36, 79, 67, 104, 90, 95, 73, 95, 84, 76, 74, 88, 82,
    119, 83, 74, 83, 47, 41, 47, 101, 60, 60, 74, 76, 66, 76, 74, 43, 76, 76, 34, 34, 70, 34, 117, 76, 74, 76, 76, 50,
    63, 47, 76, 71, 98, 71, 71, 63, 77, 41, 77, 101,
];
const BOLD: [u8; 95] = [
    42, 55, 63, 101, 84, 121, 105, 37, 55, 55, 63, 101, 46, 50, 46, 44, 84, 84, 84, 84, 84, 84, 84, 84, 84, 84, 48, 48,
    101, 101, 101, 70, 120, 93, 92, 88, 100, 82, 82, 99, 101, 45, 45, 93, 77, 120, 101, 102, 88, 102, 93, 87, 82, 98,
    93, 133, 93, 87, 87, 55, 44, 55, 101, 60, 60, 81, 86, 71, 86, 82, 53, 86, 86, 41, 41, 80, 41, 125, 86, 83, 86, 86,
    59, 72, 58, 86, 79, 111, 78, 79, 70, 86, 44, 86, 101,
];

/// Arial, in thousandths of the font size.
#[rustfmt::skip]
const ARIAL: [u16; 95] = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556, 556, 556, 556, 556, 556,
    556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722, 667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778,
    667, 778, 722, 667, 611, 722, 667, 944, 667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278, 556,
    556, 222, 222, 500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334, 584,
];

pub fn plain(text: &str) -> i32 {
    measure(text, &REGULAR)
}

pub fn bold(text: &str) -> i32 {
    measure(text, &BOLD)
}

/// Width in the type of a slim step, which is 10 pixels high.
pub fn tiny(text: &str) -> i32 {
    plain(text) * 10 / SMALL + 1
}

/// Width of the name of a service.
pub fn heading(text: &str) -> i32 {
    bold(text) * LARGE / SMALL + 1
}

/// Width on a slide, rather too large than too small.
pub fn on_slide(text: &str, size: i32, is_bold: bool) -> i32 {
    let of = |letter: char| match u32::from(letter) {
        code @ 32..=126 => i32::from(ARIAL[code as usize - 32]),
        // Chinese, Japanese and Korean signs are square.
        0x2e80.. => 1_000,
        _ => 620,
    };
    let thousandths = text.chars().map(of).sum::<i32>() * size;
    thousandths / 1_000 * if is_bold { 108 } else { 101 } / 100 + 1
}

fn measure(text: &str, table: &[u8; 95]) -> i32 {
    let letter = |letter: char| {
        let like = match letter {
            ' '..='~' => letter,
            '\u{a0}' | '\u{202f}' => ' ',
            'ß'..='ÿ' => 'n',
            'À'..='Þ' => 'O',
            // Other scripts and signs are at most square.
            _ => '@',
        };
        i32::from(table[like as usize - ' ' as usize])
    };
    (text.chars().take(1_000).map(letter).sum::<i32>() + 9) / 10
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn widths_are_those_of_dejavu_sans() {
        assert_eq!((plain("evt-1003"), bold("publish")), (55, 50));
        assert_eq!((plain(""), plain("zurück"), plain("注文")), (0, 41, 24));
    }
}
