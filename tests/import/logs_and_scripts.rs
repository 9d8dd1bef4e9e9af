//! PostgreSQL logs and `create table` scripts become scenarios.

use crashpoint::import::{Import, ImportAnswers, import_text};
use crashpoint::language;

fn imported(text: &str, keeps_values: bool) -> Import {
    let import = import_text(text, 0, &ImportAnswers::new(), keeps_values).expect("a log or a script");
    language::parse(&import.text).expect("a scenario");
    import
}

#[test]
fn a_log_is_read_whatever_its_prefix_is() {
    for prefix in [
        "2026-01-01 10:00:00.123 CET [4711] app@shop ",
        "2026-01-01 10:00:00 UTC [4711-1] ",
        "2026-01-01 10:00:00 UTC:10.0.0.1(53412):app@shop:[4711]:",
        "user=app,db=shop,pid=4711 ",
        "4711 2026-01-01 10:00:00.123 CET ",
        "",
    ] {
        let log = format!(
            "{prefix}LOG:  statement: BEGIN\n\
             {prefix}LOG:  execute <unnamed>: INSERT INTO orders (id, note)\n\tVALUES ($1, $2)\n\
             {prefix}DETAIL:  parameters: $1 = '7', $2 = 'O''Brien, Jim'\n\
             {prefix}LOG:  statement: INSERT INTO missing (id) VALUES (1)\n\
             {prefix}ERROR:  relation \"missing\" does not exist\n\
             {prefix}STATEMENT:  INSERT INTO missing (id) VALUES (1)\n\
             {prefix}LOG:  statement: COMMIT\n"
        );
        let text = imported(&log, true).text;
        assert!(text.contains("run(7, 'O''Brien, Jim')"), "{prefix}\n{text}");
        assert!(
            text.contains("begin\n    INSERT INTO orders (id, note) VALUES (:v1, :v2)\n    commit"),
            "{prefix}\n{text}"
        );
        assert!(!text.contains("missing"), "{prefix}\n{text}");
        assert!(!imported(&log, false).text.contains("Brien"));
    }
}

#[test]
fn keys_that_a_dump_adds_later_belong_to_their_table() {
    let text = imported(
        "-- PostgreSQL database dump\n\
         SET client_encoding = 'UTF8';\n\
         CREATE TABLE public.orders (\n    id bigint NOT NULL,\n    total numeric(10,2) NOT NULL\n);\n\
         CREATE FUNCTION public.touch() RETURNS trigger AS $$ BEGIN; RETURN NEW; END; $$ LANGUAGE plpgsql;\n\
         COPY public.orders (id, total) FROM stdin;\n1\t2.00; create table nothing (id int);\n\\.\n\
         ALTER TABLE ONLY public.orders\n    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);\n",
        false,
    )
    .text;
    assert!(text.contains("table orders (id bigint NOT NULL, "), "{text}");
    assert!(text.contains("PRIMARY KEY (id))"), "{text}");
    assert!(text.contains("-- left out: CREATE FUNCTION public.touch()"), "{text}");
    assert!(!text.contains("nothing"), "{text}");
}

#[test]
fn a_script_of_mysql_keeps_its_columns_and_keys() {
    let text = imported(
        "/* users; of the shop */\nCREATE TABLE `users` (\n  `id` int(11) unsigned NOT NULL AUTO_INCREMENT,\n  \
         `name` varchar(50) DEFAULT NULL COMMENT 'first; last',\n  PRIMARY KEY (`id`),\n  UNIQUE KEY `u` (`name`),\n  \
         KEY `k` (`name`)\n) ENGINE=InnoDB;\n",
        false,
    )
    .text;
    assert!(text.contains("table users (id int not null, name "), "{text}");
    assert!(text.contains("PRIMARY KEY (id), unique (name))"), "{text}");
    assert!(text.contains("-- left out: users: KEY k (name)"), "{text}");
}

#[test]
fn the_relay_in_a_log_is_asked_when_it_marks_a_row() {
    let order = |id: u32| {
        [
            "BEGIN",
            "INSERT INTO orders (id) VALUES (N)",
            "INSERT INTO outbox (id) VALUES (N)",
            "COMMIT",
        ]
        .map(|statement| {
            format!(
                "[11] LOG:  statement: {}\n",
                statement.replace("(N)", &format!("({id})"))
            )
        })
        .concat()
    };
    let relay = "[12] LOG:  statement: SELECT id FROM outbox WHERE sent_at IS NULL LIMIT 100\n\
                 [12] LOG:  statement: UPDATE outbox SET sent_at = now() WHERE id = 7\n";
    let import = imported(&(order(7) + &order(8) + relay), false);
    // The pooled connection 11 runs one program twice.
    assert_eq!(import.text.matches("INSERT INTO orders").count(), 1, "{}", import.text);
    assert_eq!(import.text.matches("\ncrash ").count(), 1, "{}", import.text);
    let outcomes = import.questions[1].answers.iter().flat_map(|(_, outcome)| outcome);
    assert_eq!(
        outcomes.map(|outcome| outcome.verdict.name()).collect::<Vec<_>>(),
        ["duplicate", "lost"]
    );
}
