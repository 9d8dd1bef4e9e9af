use super::*;

const TEXT: &str = "\
scenario x
  title en \"T\"
service A on d
  at 1s insert into t (a)
    values (1) -- why
  receive b.q as m
    stop = 1
    pay-now: paid = call bank (id = m.id, note = concat('a, b', 1))
    on timeout
      done
    UPDATE t SET a = 2
    WHERE a = 1;
promise no d.t
  out of order en \"O\"
  unless d.t where a = 1";

#[test]
fn deeper_lines_continue_a_statement_on_the_line_of_its_trigger() {
    let trigger = &blocks(TEXT)[1].children[0];
    assert_eq!(trigger.text, "at 1s insert into t (a) values (1)");
    assert_eq!((trigger.last_line, trigger.children.len()), (5, 0));
}

#[test]
fn statements_have_their_kind_and_their_handlers() {
    let outline = Outline::new(TEXT);
    let bodies = outline.bodies();
    let found = bodies[0].statements.iter();
    let found: Vec<_> = found.map(|own| (own.kind, own.handlers.len())).collect();
    let kinds = [StatementKind::Other, StatementKind::Send, StatementKind::Write];
    assert_eq!(found, [(kinds[0], 0), (kinds[1], 1), (kinds[2], 0)]);
    assert_eq!(
        (bodies[0].message(), bodies[0].database()),
        (Some(("q", "m")), Some("d"))
    );
    let fields = bodies[0].statements[1].request().inside().expect("fields").items();
    let fields: Vec<String> = fields.iter().map(|field| outline.code(field)).collect();
    assert_eq!(fields, ["id = m.id", "note = concat('a, b', 1)"]);
}

#[test]
fn descriptions_are_titles_and_sentences() {
    let lines: Vec<u32> = Outline::new(TEXT).descriptions().map(|block| block.line).collect();
    assert_eq!(lines, [2, 14]);
}

#[test]
fn splices_keep_comments_line_ends_and_a_byte_order_mark() {
    let outline = Outline::new("\u{feff}broker b -- ä\r\n  queue q volatile -- why");
    let (broker, queue) = (&outline.blocks[0], &outline.blocks[0].children[0]);
    let lines = outline.lines(queue);
    let text = outline.spliced(vec![
        outline.new_lines(lines.end, lines.start, "queue r"),
        outline.removed(&queue.words[2..]),
        outline.appended(&broker.words, " like sqs"),
    ]);
    assert_eq!(
        text,
        "\u{feff}broker b like sqs -- ä\r\n  queue q -- why\r\n  queue r\r\n"
    );
}

#[test]
fn a_difference_has_the_heads_of_its_blocks_and_no_faults() {
    let old = "service A\n  at 0s\n    a\n    b\n    c\n    d\ncrash after A.a\nexpect lost\n";
    let new = "service A\n  at 0s\n    a\n    b\n    c\n    e\n\ncrash after A.b\n";
    let lines: Vec<_> = difference(old, new)
        .into_iter()
        .map(|line| (line.change, line.text))
        .collect();
    let expected = [
        (LineChange::Kept, "service A"),
        (LineChange::Kept, "  at 0s"),
        (LineChange::Kept, "    c"),
        (LineChange::Removed, "    d"),
        (LineChange::Added, "    e"),
    ];
    assert_eq!(lines, expected.map(|(change, text)| (change, text.to_owned())));
}
