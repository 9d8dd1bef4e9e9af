//! The program's text field: indentation, lines, comments, completion.

use crashpoint::app::editor::field::{FieldState, KeyEffect};
use std::ops::Range;

/// A text with its selection between `[` and `]`, or its caret at `|`.
fn read(marked: &str) -> (String, Range<usize>) {
    let marked = marked.replace('|', "[]");
    let (start, end) = (marked.find('[').expect("a start"), marked.find(']').expect("an end"));
    (marked.replace(['[', ']'], ""), start..end - 1)
}

fn mark(text: &str, selection: &Range<usize>) -> String {
    let (before, rest) = text.split_at(selection.start);
    let (selected, after) = rest.split_at(selection.len());
    match selected {
        "" => format!("{before}|{after}"),
        _ => format!("{before}[{selected}]{after}"),
    }
}

#[test]
fn a_list_that_is_narrowed_letter_by_letter_equals_a_new_one() {
    let text = crashpoint::catalog::scenarios::find("O5").expect("a preset").text;
    let mut editor = FieldState::default();
    for (caret, _) in text.char_indices() {
        let mut fresh = FieldState::default();
        fresh.typed(&text[..caret], caret, true);
        editor.typed(&text[..caret], caret, true);
        assert_eq!(editor.list, fresh.list, "{}", &text[..caret]);
    }
}

/// The text after a key; nothing if the key does what it does in every field.
fn press(editor: &mut FieldState, key: &str, marked: &str) -> Option<String> {
    let (mut text, selection) = read(marked);
    match editor.press(key, &text, selection.clone()) {
        KeyEffect::Default => None,
        KeyEffect::Change(change) => {
            text.replace_range(change.range, &change.text);
            Some(mark(&text, &change.selection))
        }
        KeyEffect::Nothing | KeyEffect::NextError | KeyEffect::PageUndo { .. } => Some(marked.to_owned()),
    }
}

fn assert_key(key: &str, before: &str, after: &str) {
    assert_eq!(
        press(&mut FieldState::default(), key, before).as_deref(),
        Some(after),
        "{key}"
    );
}

#[test]
fn enter_keeps_the_indentation_and_adds_a_level_in_a_block() {
    assert_key(
        "Enter",
        "service A\n  at 0s\n    commit|",
        "service A\n  at 0s\n    commit\n    |",
    );
    assert_key("Enter", "service A\n  at 0s|", "service A\n  at 0s\n    |");
    assert_key("Enter", "service A|", "service A\n  |");
    assert_key("Enter", "service A\n  at 0s com|mit", "service A\n  at 0s com\n  |mit");
}

#[test]
fn tab_indents_the_line_or_the_selection() {
    assert_key("Tab", "a\n  b|c\nd", "a\n    b|c\nd");
    assert_key("Shift+Tab", "a\n  b|c\nd", "a\nb|c\nd");
    assert_key("Tab", "[a\nb]\nc", "  [a\n  b]\nc");
    assert_key("Tab", "[a\nb\n]c", "  [a\n  b]\nc");
    assert_key("Shift+Tab", "|a", "|a");
}

#[test]
fn escape_lets_the_next_tab_leave_the_field() {
    let mut editor = FieldState::default();
    assert_eq!(press(&mut editor, "Escape", "a|"), None);
    assert_eq!(press(&mut editor, "Shift+Shift", "a|"), None);
    assert_eq!(press(&mut editor, "Shift+Tab", "a|"), None);
    assert_eq!(press(&mut editor, "Tab", "a|").as_deref(), Some("  a|"));
}

#[test]
fn lines_are_moved_duplicated_and_commented() {
    assert_key("Alt+ArrowUp", "a\nb|b\nc", "b|b\na\nc");
    assert_key("Alt+ArrowDown", "a|\nbb\nc", "bb\na|\nc");
    assert_key("Alt+ArrowDown", "a\nb|\n", "a\nb|\n");
    assert_key("Alt+ArrowUp", "a|\nb", "a|\nb");
    assert_key("Shift+Alt+ArrowDown", "a|b\nc", "ab\na|b\nc");
    assert_key("Ctrl+/", "  a|b", "  -- a|b");
    assert_key("Ctrl+/", "  -- a|b", "  a|b");
    assert_key("Ctrl+/", "[ a\n\n  b]", " --[ a\n\n --  b]");
}

#[test]
fn a_suggestion_is_chosen_with_arrows_and_enter() {
    let text = "scenario T\ndatabase shop\nbroker shelf\nservice A on sh|";
    let (typed, caret) = read(text);
    let mut editor = FieldState::default();
    editor.typed(&typed, caret.end, true);
    let names = |editor: &FieldState| {
        let list = editor.list.as_ref()?;
        Some(
            list.suggestions
                .iter()
                .map(|offer| offer.text.to_string())
                .collect::<Vec<_>>(),
        )
    };
    assert_eq!(names(&editor), Some(vec!["shop".to_owned()]));
    press(&mut editor, "ArrowDown", text);
    assert_eq!(press(&mut editor, "Enter", text), Some(text.replace("sh|", "shop|")));
    assert_eq!(names(&editor), None);

    // A complete word needs no list, so that Enter begins the next line.
    let (typed, caret) = read("scenario T\ndatabase shop\nservice A on shop|");
    editor.typed(&typed, caret.end, true);
    assert_eq!(names(&editor), None);

    let (typed, caret) = read(text);
    editor.typed(&typed, caret.end, true);
    press(&mut editor, "Escape", text);
    assert_eq!(names(&editor), None);
    press(&mut editor, "Ctrl+Space", text);
    assert_eq!(names(&editor), Some(vec!["shop".to_owned()]));
}

/// A field that gets keys as a browser sends them.
#[derive(Default)]
struct Typist {
    state: FieldState,
    text: String,
}

impl Typist {
    fn key(&mut self, key: &str, typed: &str) {
        let (before, end) = (self.text.clone(), self.text.len());
        match self.state.press(key, &before, end..end) {
            KeyEffect::Change(change) => self.text.replace_range(change.range, &change.text),
            KeyEffect::Default if key == "Backspace" => _ = self.text.pop(),
            _ => self.text += typed,
        }
        if let Some(change) = self
            .state
            .input(&before, &self.text, self.text.len(), key != "Backspace")
        {
            self.text.replace_range(change.range, &change.text);
        }
    }

    /// `<` is Backspace.
    fn types(&mut self, text: &str) {
        for letter in text.chars() {
            match letter {
                '\n' => self.key("Enter", ""),
                '<' => self.key("Backspace", ""),
                ' ' => self.key("Space", " "),
                _ => self.key(&letter.to_uppercase().to_string(), &letter.to_string()),
            }
        }
    }
}

#[test]
fn a_text_that_is_typed_without_any_indentation_gets_its_own() {
    let meant = "\
scenario own
  until 1min
database shop
  create table orders (
    id int,
    service text
    )
  table order_log (id int)
broker bus
  queue order
  queue orders
service Shop on shop
  memory n = 0
  at 0s
    delay = 5s
    if n = 1
      done
    for m in (select id from orders)
      if n = 2
        n = 3
      else
        n = 4
    update orders
      set id = 2
      where id = 1
    on error
      done
    commit
  receive order as m
    ack m
  stop
    commit
stop Shop at 5s
promise one bus.order for each shop.orders
  matching effect.id = cause.id
  waiting in bus.order
promise no bus.order
expect healthy";
    let lines = meant.lines().map(str::trim_start);
    let mut typist = Typist::default();
    typist.types(&Vec::from_iter(lines).join("\n").replace("n = 4\n", "n = 4\n<<"));
    assert_eq!(typist.text, meant);
}

#[test]
fn undo_takes_back_a_word_or_a_run_of_deletions() {
    let mut typist = Typist::default();
    typist.types("scenario own\ndatabase shopp<<");
    for earlier in [
        "scenario own\ndatabase shopp",
        "scenario own\n  database ",
        "scenario own\n  ",
        "scenario own",
        "scenario ",
        "",
    ] {
        typist.key("Ctrl+Z", "");
        assert_eq!(typist.text, earlier);
    }
    typist.key("Ctrl+Y", "");
    assert_eq!(typist.text, "scenario ");
    typist.key("Ctrl+Z", "");
    assert_eq!(
        typist.state.press("Ctrl+Z", "", 0..0),
        KeyEffect::PageUndo { is_back: true }
    );
}

#[test]
fn an_own_text_is_no_preset_because_of_its_id() {
    use crashpoint::app::core::presets::{origin, text};
    let preset = text("signup").expect("a preset");
    assert_eq!(origin(&preset.replace("  title", "  -- was")), "signup");
    assert_eq!(
        origin("scenario signup\ndatabase app\n  table users (id int primary key)\n"),
        ""
    );
}

#[test]
fn tables_of_another_dialect_are_translated_by_one_click() {
    use crashpoint::app::core::command::Command;
    let text = "scenario t\ndatabase shop\n  table own (id int)\n  CREATE TABLE `outbox` (\n`id` bigint unsigned AUTO_INCREMENT PRIMARY KEY\n) ENGINE=InnoDB;\n\nservice A on shop\n  at 0s select o.id from outbox o, own\n";
    let mut user = crate::user::RandomUser::new(1);
    user.send(Command::EditText(text.into()));
    user.send(Command::EditDone);
    let editor = &user.shown.editor;
    let fixed = &editor.diagnostics[0].fix.as_ref().expect("a correction").text;
    assert!(fixed.contains("\n  table outbox (id big"), "{fixed}");
    assert!(crashpoint::language::parse(fixed).is_ok(), "{fixed}");
}
