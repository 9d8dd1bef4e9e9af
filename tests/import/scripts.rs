//! Scripts become databases. Nothing is lost, moved or invented without a note.

use crashpoint::base::limits;
use crashpoint::base::texts::Language;
use crashpoint::import::{Import, ImportAnswers, import_text};
use crashpoint::judge::load;
use crashpoint::language::input::{self, TextKind};

fn imported(script: &str, keeps_values: bool) -> Import {
    let import = import_text(script, 0, &ImportAnswers::new(), keeps_values).expect("a script");
    load::read(&import.text).expect("a scenario");
    import
}

/// Checks the lines of the database, and that each note ends as given.
#[track_caller]
fn assert_gives(script: &str, lines: &[&str], notes: &[&str]) {
    let import = imported(script, false);
    let found: Vec<&str> = import.text.lines().filter_map(|line| line.strip_prefix("  ")).collect();
    assert_eq!(found, lines, "{}", import.text);
    let found: Vec<String> = import.guesses.iter().map(|guess| guess.text(Language::En)).collect();
    let fit = found.len() == notes.len() && found.iter().zip(notes).all(|(found, note)| found.ends_with(note));
    assert!(fit, "{found:#?}");
}

#[test]
fn an_arrow_or_a_byte_order_mark_changes_nothing() {
    assert_gives(
        include_str!("sql/s01-arrow-in-comment.sql"),
        &["table jobs (id int primary key, state text not null)"],
        &[],
    );
    assert_gives(
        &input::clean(include_str!("sql/s03-bom.sql"), TextKind::Document),
        &["table inbox (id int primary key)", "table orders (id int primary key)"],
        &[],
    );
}

#[test]
fn a_script_of_sql_server_keeps_its_names_keys_and_defaults() {
    assert_gives(
        include_str!("sql/s04-sql-server.sql"),
        &["table Inbox (MessageId varchar(50) not null, constraint PK_Inbox primary key (MessageId))"],
        &[],
    );
    assert_gives(
        include_str!("sql/s05-brackets-lose-key.sql"),
        &[
            "table Inbox (MessageId varchar(50) not null, Done int not null default 0, constraint PK_Inbox primary key (MessageId))",
        ],
        &[],
    );
    assert_gives(
        "CREATE TABLE dbo.Outbox (Id bigint IDENTITY(1,1) PRIMARY KEY NONCLUSTERED, Body nvarchar(max), At datetime2(3))\nGO\n\
         ALTER TABLE [dbo].[Outbox] ADD CONSTRAINT [DF_At] DEFAULT (getutcdate()) FOR [At]\nGO\n",
        &["table Outbox (Id bigserial primary key, Body text, At timestamptz default now())"],
        &[],
    );
}

#[test]
fn a_script_of_mysql_keeps_its_keys_and_defaults() {
    assert_gives(
        include_str!("sql/s06-mysql-defaults.sql"),
        &[
            "table outbox (id bigserial primary key, sent int not null default '0', created timestamptz not null default now())",
        ],
        &[],
    );
    assert_gives(
        "/* users; of the shop */\nCREATE TABLE `users` (`key` varchar(50) DEFAULT NULL COMMENT 'it\\'s; unique',\n\
         `at` timestamp DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP, UNIQUE KEY `u` (`key`), KEY `k` (`at`));\n\
         DELIMITER //\nCREATE TRIGGER t BEFORE INSERT ON users FOR EACH ROW BEGIN DROP TABLE users; END//\nDELIMITER ;\n",
        &["table users (key varchar(50), at timestamp default now(), constraint u unique (key))"],
        &["users.at: ON UPDATE CURRENT_TIMESTAMP", "BEGIN DROP TABLE users; END"],
    );
}

#[test]
fn what_a_dump_adds_later_belongs_to_its_table() {
    let defaults = "kind character varying(10) default 'x'::character varying, at timestamp default now() AT TIME ZONE 'utc'::text";
    assert_gives(
        &format!("ALTER TABLE ONLY a DROP CONSTRAINT a_pkey; DROP TABLE a; CREATE TABLE a ({defaults});"),
        &[&format!("table a ({defaults})")],
        &[],
    );
    assert_gives(
        include_str!("sql/s07-dump-identity.sql"),
        &[
            "table outbox (id bigint generated always as identity, body text)",
            "table jobs (id bigserial)",
        ],
        &[],
    );
    assert_gives(
        include_str!("sql/s10-two-schemas.sql"),
        &[
            "table billing_inbox (id int not null, sender text)",
            "table stock_inbox (id int not null primary key, sender text)",
        ],
        &["billing.inbox → billing_inbox", "stock.inbox → stock_inbox"],
    );
}

#[test]
fn migrations_are_applied_in_their_order() {
    assert_gives(
        include_str!("sql/s08-migrations.sql"),
        &["table inbox (id text not null, done boolean not null default false)"],
        &[],
    );
    assert_gives(
        "create type state as enum ('new'); create table old (id int primary key, a int unique check (a > 0), b int unique, c int unique);
         create table gone (id int); create table notes (id int references old (id) on delete cascade); drop table gone;
         alter type state add value 'done'; alter table old rename to jobs; alter table jobs rename column a to owner;
         alter table jobs rename owner to tries;
         alter table jobs drop column b, drop constraint old_c_key, alter c type bigint, add s state default 'done';
         alter table jobs rename id to job; create unique index if not exists open on jobs (c) where s = 'new';",
        &[
            "create type state as enum ('new', 'done')",
            "table jobs (job int, tries int, c bigint, s state default 'done', constraint old_pkey primary key (job), \
             constraint old_a_key unique (tries), constraint old_a_check check (tries > 0))",
            "create unique index open on jobs (c) where s = 'new'",
            "table notes (id int, foreign key (id) references jobs (job) on delete cascade)",
        ],
        &[],
    );
}

#[test]
fn a_foreign_key_stays_beside_the_defaults() {
    assert_gives(
        include_str!("sql/s09-references.sql"),
        &[
            "table orders (id int primary key)",
            "table outbox (id int primary key, order_id int default 7, until timestamptz not null default to_timestamp(0), \
             foreign key (order_id) references orders (id))",
        ],
        &[],
    );
}

#[test]
fn what_a_pasted_script_does_the_import_does_too() {
    assert_gives(
        "create table a (n int); insert into a values (1); alter table a alter n type bigint using n + n;",
        &[
            "table a (n bigint)",
            "insert into a (n) values ((select n + n from (select (1)::int as n) as a))",
        ],
        &[],
    );
    assert_gives(
        include_str!("sql/s12-unlogged-only.sql"),
        &["create unlogged table leases (name text primary key)"],
        &[],
    );
    assert_gives(
        "create sequence ids start 7; create table a (id bigint default nextval('ids'));
         create table b (n int identity(10, 5), like a including defaults);",
        &[
            "create sequence ids start with 7",
            "table a (id bigint default nextval('ids'))",
            "table b (n int generated by default as identity (start with 10 increment by 5), id bigint default nextval('ids'))",
        ],
        &[],
    );
}

/// Each script of the cases that are compared with PostgreSQL.
#[test]
fn an_imported_script_has_the_tables_and_rows_of_the_pasted_one() {
    let cases = include_str!("../external/conformance/database/cases/scripts.txt");
    let database = |text: &str| {
        let scenario = load::read(text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"));
        let mut tables = scenario.program.databases[0].tables.clone();
        for table in &mut tables {
            table.forget_lines();
            table.checks.sort_by_key(|check| check.violation.clone());
        }
        (
            tables,
            scenario.program.databases[0]
                .initial
                .iter()
                .map(|insert| insert.rows.len())
                .sum::<usize>(),
        )
    };
    for case in cases.split("\ncase ").skip(1) {
        let lines = Vec::from_iter(
            case.lines()
                .skip(1)
                .filter(|line| !line.is_empty() && !line.starts_with("1:")),
        );
        let statement = |line: &&str| format!("{}{line};\n", if line.starts_with("table") { "create " } else { "" });
        let script = String::from_iter(lines.iter().map(statement));
        let import = imported(&script, true);
        assert!(import.guesses.is_empty(), "{}", import.text);
        let pasted = format!("scenario s\ndatabase db\n{script}");
        assert_eq!(database(&import.text), database(&pasted), "{}", import.text);
    }
}

#[test]
fn the_changes_of_other_databases_are_translated() {
    assert_gives(
        "CREATE TABLE `jobs` (`id` int NOT NULL, `a` varchar(5) NOT NULL DEFAULT 'x', `b` int, PRIMARY KEY (`id`), UNIQUE KEY `u` (`b`), KEY `k` (`a`));
         ALTER TABLE `jobs` DROP PRIMARY KEY, DROP INDEX `k`, CHANGE `a` `state` text NULL, MODIFY `b` bigint NOT NULL DEFAULT 0 AFTER `id`;
         DROP INDEX `u` ON `jobs`;",
        &["table jobs (id int not null, state text, b bigint not null default 0)"],
        &[],
    );
    assert_gives(
        "create table a (id int primary key);
         create table b (a int not null references a on delete set null deferrable initially deferred, n int);",
        &[
            "table a (id int primary key)",
            "table b (a int not null, n int, foreign key (a) references a on delete set null deferrable initially deferred)",
        ],
        &[],
    );
}

#[test]
fn the_next_number_of_a_dump_is_replaced_and_stays_above_its_rows() {
    assert_gives(
        "create table a (id serial primary key); insert into a values (4711); select pg_catalog.setval('public.a_id_seq', 4711, true);",
        &[
            "table a (id int generated by default as identity (start with 3) primary key)",
            "insert into a (id) values (2)",
        ],
        &["unless you keep the values"],
    );
}

#[test]
fn each_part_that_is_left_out_has_a_note() {
    assert_gives(
        "create table a (id int generated always as identity (start with 100), \"order\" text not null default random_name() unique,
           at timestamptz default '2020-01-01'::timestamptz, owner int references owners, data jsonb check (data#>'{id}' is not null));
         create unique index names on a (lower(\"order\"));
         create function f() returns trigger as $body$ begin; create table b (id int); end $body$ language plpgsql;
         create trigger t after insert on a for each row execute function f();
         alter table missing add primary key (id);
         create table c (note text default 'open",
        &["table a (id int generated always as identity (start with 100), \"order\" text not null unique, at timestamptz, owner int, data jsonb)"],
        &[
            "a: check (data#>'{id}' is not null)",
            "a.order default random_name()",
            "a.at default '2020-01-01'::timestamptz",
            "a: foreign key (owner) references owners",
            "create unique index names on a (lower(\"order\"))",
            "create function f()",
            "create trigger t after insert on a for each row",
            "alter table missing add primary key (id)",
            "create table c (note text default …",
        ],
    );
}

#[test]
fn the_rows_of_a_dump_keep_no_personal_texts() {
    let dump = "CREATE TABLE public.mails (id integer, recipient text, state text DEFAULT 'new');
        CREATE TABLE public.users (email text, joined timestamptz);
        INSERT INTO public.mails VALUES (1, 'anna@example.org', 'new');
        INSERT INTO public.users VALUES ('anna@example.org', NULL), ('bert@example.org', '2026-01-01 10:00:00+00');
        UPDATE users SET email = 'carl@example.org';
        COPY public.users (email) FROM stdin;\ndora@example.org; create table nothing (id int);\n\\.\n
        ALTER TABLE ONLY public.users ADD PRIMARY KEY (email);
        ALTER TABLE ONLY public.mails ADD FOREIGN KEY (recipient) REFERENCES public.users(email);";
    let import = imported(dump, false);
    let all = import.text.clone() + &import.report(Language::En).concat();
    assert!(!all.contains('@') && !all.contains("nothing ("), "{all}");
    assert!(
        all.contains("insert into mails (id, recipient, state) values (1, 'text 2', 'new')"),
        "{all}"
    );
    assert!(all.contains("(it takes no dates): insert into users"), "{all}");
    assert!(
        imported(dump, true)
            .text
            .contains("values (1, 'anna@example.org', 'new')")
    );
}

#[test]
fn a_script_past_the_limit_says_where_it_is_cut() {
    let script: String = (0..3_000)
        .map(|n| format!("create table t{n} (a int, b int, c int, d int);\n"))
        .collect();
    let text = imported(&script, false).text;
    assert!(text.contains("table t999 ") && !text.contains("  table t1000 "));
    assert!(
        text.contains("1001: left out from here on, because the script has more than 5000"),
        "{}",
        &text[text.len() - 400..]
    );
}

#[test]
fn a_huge_statement_is_cut_and_named() {
    let (many, first) = (limits::SCRIPT_TABLES_BYTES / 4 + 1, "table a (id int)");
    let rows = format!("insert into a values {}(1);", "(1), ".repeat(many));
    let import = imported(&format!("create {first}; {rows} create table b (id int);"), false);
    assert_eq!(import.text.matches("  insert into a").count(), limits::SCRIPT_ROWS);
    assert!(import.text.contains("  table b (id int)"), "{}", import.text);
    assert_eq!(import.guesses.len(), 1, "{}", import.text);
    assert_gives(
        &format!(
            "create {first}; create table b (id int default 1 {});",
            "+ (1) ".repeat(many)
        ),
        &[first],
        &["of your flow: create table b (id int default …"],
    );
}

#[test]
fn a_script_without_a_readable_table_ends_with_status_2() {
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("no-table.sql");
    std::fs::write(&path, "do $$ begin create table a (id int); end $$; -- a -> b").expect("a file");
    let output = crate::program::command()
        .arg("import")
        .arg(path)
        .output()
        .expect("the program");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{errors}");
    assert!(
        errors.contains("No table could be read") && errors.contains("out of the block"),
        "{errors}"
    );
}

#[test]
fn a_down_part_ends_where_it_ends_in_a_pasted_script() {
    let script =
        "create table jobs (id int);\n-- +goose Down\ndrop table jobs;\n  alter table jobs add primary key (id);\n";
    assert_gives(script, &["table jobs (id int primary key)"], &["ends in line 3"]);
}

#[test]
fn a_migration_is_read_without_its_down_part_and_its_commands() {
    for [up, down] in [
        ["-- +goose Up", "-- +goose Down"],
        ["-- migrate:up", "-- migrate:down transaction:false"],
        ["-- +migrate Up", "-- +migrate Down"],
        ["-- Up Migration", "-- Down Migration"],
        ["# --- !Ups", "# --- !Downs"],
        ["-- A file of tern.", "---- create above / drop below ----"],
    ] {
        let script = format!(
            "{up}\n\\connect shop\ncreate database shop;\nBEGIN ISOLATION LEVEL SERIALIZABLE;\ncreate table jobs (id int primary key) with (fillfactor = 70);
alter table jobs set (autovacuum_vacuum_threshold = 1000);\ndrop extension if exists hstore;\nCOMMIT;\n{down}\ndrop table jobs;
{up}\nalter table jobs add column state text;\n{down}\nalter table jobs drop column state;\n"
        );
        let notes = ["ends in line 10", "ends in line 14"];
        assert_gives(&script, &["table jobs (id int primary key, state text)"], &notes);

        // The import names the parameters of a key as left out.
        let script = script.replace("primary key", "primary key with (fillfactor = 80)");
        let pasted = format!(
            "scenario s\ndatabase db\n{script}  insert into jobs values (1, 'new')\npromise at most 1 db.jobs\n"
        );
        let scenario = crashpoint::language::parse(&pasted).unwrap_or_else(|errors| panic!("{errors:?}"));
        let database = &scenario.program.databases[0];
        assert_eq!((database.tables[0].names.len(), database.initial.len()), (2, 1));
    }
}

#[test]
fn no_row_is_lost_or_moved_in_silence() {
    assert_gives(
        "CREATE TABLE [dbo].[T]([Id] [int] IDENTITY(1,1))\nGO\nSET IDENTITY_INSERT [dbo].[T] ON\nINSERT [dbo].[T] ([Id]) VALUES (0)
         INSERT [dbo].[T] ([Id]) VALUES (1)\nSET IDENTITY_INSERT [dbo].[T] OFF\nGO",
        &["table T (Id serial)", "insert into T (Id) values (0)", "insert into T (Id) values (1)"],
        &[],
    );
    assert_gives(
        "create table t (id int, a int); alter table t add column c int after id; insert into t values (1, 0, 1);",
        &["table t (id int, a int, c int)"],
        &["name them in the insert: insert into t"],
    );
    assert_gives(
        "create table t (k int unique); insert into t values (1);\ninsert into t values (1) on conflict do nothing;
         alter table t drop constraint t_k_key;",
        &["table t (k int)", "insert into t (k) values (1)"],
        &["insert into t"],
    );
}

#[test]
fn a_note_shows_no_text_in_double_quotes() {
    let script =
        r#"create table t (k text); UPDATE t SET k="secret"; INSERT INTO t SET k="secret"; call seed("secret");"#;
    let import = imported(script, false);
    assert!(
        import.guesses.len() == 3 && !import.text.contains("secret"),
        "{}",
        import.text
    );
}
