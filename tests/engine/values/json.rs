//! JSON in variables, messages and promises, and the doubt about invalid JSON.

use super::{doubted_lines, example, logged, verdict};
use crate::texts::replaced;

const DOCS: &str = r#"scenario s
database d
  table docs (id int, doc jsonb, note text)
  insert into docs values (1, '{"b":1,"a":[2]}', '[3]'), (2, 'x', 'y')
broker b
  queue q
service A on d
  at 0s
    row = select * from docs where id = 1
    publish q (doc = row.doc, body = row.note)
"#;

#[test]
fn the_type_follows_a_value_and_is_guessed_only_in_a_message() {
    for (value, wanted) in [
        ("m.doc || m.doc", r#"{"a": [2], "b": 1}"#),
        ("(m.doc->'a') || m.body", "[2, 3]"),
        ("m.body || '[4]'", "[3, 4]"),
        ("m.body || m.body", "[3][3]"),
        ("'n-' || (m.doc->'b')", "n-1"),
        (r#"m.doc = '{"a":[2],"b":1}'"#, "true"),
        ("(m.doc || '{}') in (select doc from docs)", "true"),
        (
            "jsonb_build_object('m', m.body, 'r', row.note)",
            r#"{"m": [3], "r": "[3]"}"#,
        ),
        ("(select doc || '!' from docs where doc = 'x')", "x!"),
        ("(select doc || '{}' from docs where id = 2)", "x{}"),
        ("row.doc", r#"{"a": [2], "b": 1}"#),
    ] {
        let receiver = format!(
            "  receive q as m\n    row = select * from docs where id = 1\n    result = {value}\n    call log (line = result)\n    ack m"
        );
        assert_eq!(logged(&format!("{DOCS}{receiver}")), [wanted], "{value}");
    }
}

#[test]
fn a_promise_compares_json_by_its_value() {
    let text = replaced(DOCS, "doc = row.doc", "doc = row.doc || '{}'");
    for promise in [
        "one b.q for each d.docs where id = 1 matching effect.doc = cause.doc",
        r#"value (select doc from docs where id = 1) = '{"a": [2], "b": 1}'"#,
    ] {
        assert_eq!(verdict(&format!("{text}promise {promise}\n")), "healthy", "{promise}");
    }
}

#[test]
fn the_line_that_stores_invalid_json_gets_a_doubt() {
    let text = example("json-poison");
    for (old, new, lines) in [
        ("ack m", "update inbox set id = id\n    ack m", &[11][..]),
        ("::jsonb", "", &[11]),
        (
            "    insert",
            "    begin\n    insert into inbox values (:m.id, '[1,') on conflict do nothing\n    commit\n    insert",
            &[12],
        ),
        (
            "    ack m",
            "    if m.deliveries > 1 update inbox set payload = '{again}'\n    ack m",
            &[11, 12],
        ),
        ("\"orderId\": ", "}", &[]),
        ("{\"orderId\": ", "x", &[]),
        ("payload jsonb", "payload text", &[]),
        (
            "broker bus",
            "  table old (doc json)\n  insert into old values ('{')\nbroker bus",
            &[13, 6],
        ),
    ] {
        assert_eq!(
            doubted_lines(&replaced(&text, old, new), "invalid-json"),
            lines,
            "{new}"
        );
    }
}
