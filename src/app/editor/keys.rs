//! Keys of the program's text field.

use crate::app::core::keys::KeyBinding;
use crate::base::texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditorKey {
    NewLine,
    /// Backspace, which takes a whole level within the indentation.
    Erase,
    Undo,
    Redo,
    Indent,
    Outdent,
    /// Lets the next Tab leave the field.
    Leave,
    Complete,
    NextError,
    MoveUp,
    MoveDown,
    Duplicate,
    Comment,
    /// The browser's own search.
    Find,
}

pub const EDITOR: &[KeyBinding<EditorKey>] = {
    use EditorKey::*;
    &[
        (&[("Ctrl+Space", Complete)], texts::keys_complete),
        (&[("Enter", NewLine), ("Backspace", Erase)], texts::keys_new_line),
        (
            &[("Ctrl+Z", Undo), ("Ctrl+Shift+Z", Redo), ("Ctrl+Y", Redo)],
            texts::keys_undo_word,
        ),
        (&[("Tab", Indent), ("Shift+Tab", Outdent)], texts::keys_indent),
        (&[("Escape", Leave)], texts::keys_leave),
        (&[("F8", NextError)], texts::keys_next_error),
        (
            &[("Alt+ArrowUp", MoveUp), ("Alt+ArrowDown", MoveDown)],
            texts::keys_move_lines,
        ),
        (&[("Shift+Alt+ArrowDown", Duplicate)], texts::keys_duplicate),
        (&[("Ctrl+/", Comment)], texts::keys_comment),
        (&[("Ctrl+F", Find)], texts::keys_find),
    ]
};
