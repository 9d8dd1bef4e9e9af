//! The rows that stand for some requests: their columns, their inserts, and the requests as the relay makes them.

use super::items::{SentField, is_story, item_of};
use crate::change::edits::reading::editable::{Editable, free, name_before_columns};
use crate::change::edits::reading::outbox::{ITEM_KEY, InsertedRow, Outbox, TARGET};
use crate::change::edits::reading::requests::{argument_type, called_handler, calls_service, parameters, target};
use crate::change::edits::reading::words::{action, id_generator};
use crate::change::edits::writing::blocks::in_sql;
use crate::language::outline::{Block, Word, WordKind, Words};

/// Columns that a new outbox has for itself.
const OWN_COLUMNS: [&str; 4] = ["position", TARGET, ITEM_KEY, "sent"];

pub(super) struct Rows<'d> {
    editable: &'d Editable<'d>,
    pub table: String,
    /// The variable in which the relay has a row.
    pub variable: &'d str,
    /// The column that names the target of a row.
    pub target_column: String,
    /// The column that names the item of a row. Without one, a row that fails holds up all later ones.
    pub item_column: Option<&'d str>,
    pub columns: Vec<Column>,
    /// Those that the relay has come first.
    pub routes: Vec<Route>,
    pub rows: Vec<Row<'d>>,
    /// The relay deals with the answer to a call. Those lines need a route, also if it is the only one.
    pub has_answer: bool,
    /// The first row that the text inserts. A new one takes from it what the relay may ask for, such as a status.
    model: InsertedRow<'d>,
}

pub(super) struct Column {
    pub name: String,
    pub kind: String,
    pub is_new: bool,
    /// The relay uses it for a request. Any other keeps the state of a row.
    is_sent: bool,
    is_unique: bool,
}

pub(super) struct Route {
    /// With its quotes.
    pub value: String,
    /// As the relay makes it.
    pub request: String,
    pub is_new: bool,
}

pub(super) struct Row<'d> {
    pub request: &'d Block<'d>,
    /// An index into the routes.
    pub route: usize,
    pub values: Vec<(String, &'d [Word<'d>])>,
    item: Option<&'d [Word<'d>]>,
}

impl<'d> Rows<'d> {
    /// `None` if the outbox that is there cannot take them.
    pub fn of(
        editable: &'d Editable<'d>,
        (table, outbox): (&str, Option<&Outbox<'d>>),
        requests: &[&'d Block<'d>],
    ) -> Option<Rows<'d>> {
        let mut rows = Rows {
            editable,
            table: table.to_owned(),
            variable: "row",
            target_column: TARGET.to_owned(),
            item_column: None,
            columns: Vec::new(),
            routes: Vec::new(),
            rows: Vec::new(),
            has_answer: false,
            model: Vec::new(),
        };
        if let Some(outbox) = outbox {
            rows.adopt(outbox)?;
        }
        for request in requests {
            rows.add(request)?;
        }
        let has_items = rows.rows.iter().all(|row| row.item.is_some());
        if outbox.is_none() && has_items && !is_story(editable.scenario) {
            rows.item_column = Some(ITEM_KEY);
        }
        Some(rows)
    }

    fn adopt(&mut self, outbox: &Outbox<'d>) -> Option<()> {
        let (editable, relay) = (self.editable, outbox.relay());
        (self.variable, self.item_column) = (relay.row, relay.item_key);
        self.model = outbox.rows(outbox.inserts[0])?.into_iter().next()?;
        let schema = outbox.table.schema;
        for item in outbox.table.items() {
            let Some(position) = schema.column(item[0].name()) else {
                continue;
            };
            let name = &*schema.names[usize::from(position)];
            let field = format!("{} . {name}", relay.row);
            self.columns.push(Column {
                name: name.to_owned(),
                kind: declared_type(item)?,
                is_new: false,
                is_sent: relay.sends.iter().any(|send| action(send).has(&field)) && !item.has("serial"),
                is_unique: schema.uniques.iter().any(|key| key.columns.contains(&position)),
            });
        }

        let present = |value: String, sends: &[&Block<'_>]| Route {
            value,
            request: Vec::from_iter(sends.iter().map(|send| editable.code(action(send)))).join("\n"),
            is_new: false,
        };
        let Some(routes) = outbox.routes() else {
            self.target_column = free(TARGET, |name| self.columns.iter().any(|column| column.name == name));
            let value = format!("'{}'", target(editable, relay.sends[0]));
            self.routes.push(present(value, &relay.sends));
            return outbox.sends_each_row_alike().then_some(());
        };
        routes[0].column.clone_into(&mut self.target_column);
        let pairs = Vec::from_iter(routes.iter().zip(&relay.sends));
        for same in pairs.chunk_by(|(one, _), (next, _)| one.value == next.value) {
            let sends = Vec::from_iter(same.iter().map(|(_, send)| **send));
            self.routes.push(present(same[0].0.value.to_owned(), &sends));
        }
        Some(())
    }

    fn add(&mut self, request: &'d Block<'d>) -> Option<()> {
        let (editable, words) = (self.editable, action(request));
        let is_call_of_service = calls_service(editable, request);
        let (mut values, mut sent) = (Vec::new(), Vec::new());
        let fields = fields(editable, request)?;
        let item = item_of(editable, request, &fields);
        for field in fields {
            let column = self.column_for(&field, &values);
            sent.push(match is_call_of_service {
                true => format!("{}.{column}", self.variable),
                false => format!("{} = {}.{column}", field.name, self.variable),
            });
            values.push((column, field.value));
        }

        let open = words.locate("(")?.start;
        let rest = words.get(open + words.inside()?.len()..)?;
        let kept = |word: &str| Some(format!(" {word} {}", rest.behind(word)?.first()?.text));
        let times = String::from_iter(["after", "within"].into_iter().filter_map(kept));
        let gap = if is_call_of_service { "" } else { " " };
        let relayed = format!("{}{gap}({}){times}", editable.code(&words[..open]), sent.join(", "));
        let route = self.route_for(target(editable, request), relayed);
        self.rows.push(Row {
            request,
            route,
            values,
            item,
        });
        Some(())
    }

    /// Returns the column in which the first row has this value for its relay, and adds one if it has none.
    pub fn carried(&mut self, field: &SentField<'d>) -> String {
        let (values, code) = (self.rows[0].values.clone(), self.editable.code(field.value));
        if let Some((column, _)) = values.iter().find(|(_, value)| self.editable.code(value) == code) {
            return column.clone();
        }
        let column = self.column_for(field, &values);
        self.rows[0].values.push((column.clone(), field.value));
        column
    }

    /// Fields of one name and type share a column. `used` has the other columns of the row.
    fn column_for(&mut self, field: &SentField<'_>, used: &[(String, &[Word<'_>])]) -> String {
        // Without a prefix, two requests about one item can have the same id.
        let is_distinct = field.value.first().is_some_and(|first| first.kind == WordKind::Text)
            || id_generator(field.value).is_some();
        let fits = |column: &Column| column.is_sent && column.kind == field.kind && (!column.is_unique || is_distinct);
        let name = free(field.name, |name| {
            let is_unfit = self.columns.iter().any(|column| column.name == name && !fits(column));
            let is_used = used.iter().any(|(column, _)| column == name);
            OWN_COLUMNS.contains(&name) || name == self.target_column || is_unfit || is_used
        });
        if self.columns.iter().all(|column| column.name != name) {
            self.columns.push(Column {
                name: name.clone(),
                kind: field.kind.clone(),
                is_new: true,
                is_sent: true,
                is_unique: false,
            });
        }
        name
    }

    fn route_for(&mut self, target: &str, request: String) -> usize {
        if let Some(known) = self.routes.iter().position(|route| route.request == request) {
            return known;
        }
        let is_taken = |name: &str| self.routes.iter().any(|route| route.value.trim_matches('\'') == name);
        self.routes.push(Route {
            value: format!("'{}'", free(target, is_taken)),
            request,
            is_new: true,
        });
        self.routes.len() - 1
    }

    pub fn has_several_targets(&self) -> bool {
        self.has_answer || self.routes.len() > 1 || self.columns.iter().any(|column| column.name == self.target_column)
    }

    /// "if row.target = 'placed'".
    pub fn condition(&self, route: &Route) -> String {
        format!("if {}.{} = {}", self.variable, self.target_column, route.value)
    }

    /// The lines of the relay for the new routes.
    pub fn new_routes(&self) -> String {
        let lines = |route: &Route| match self.has_several_targets() {
            true => format!("{}\n  {}", self.condition(route), route.request.replace('\n', "\n  ")),
            false => route.request.clone(),
        };
        Vec::from_iter(self.routes.iter().filter(|route| route.is_new).map(lines)).join("\n")
    }

    /// True for a column that the rows of the text fill, and a new row leaves empty.
    pub fn is_left_empty(&self, column: &str) -> bool {
        let is_filled = |row: &Row<'_>| self.values(row, &mut Vec::new()).iter().any(|(name, _)| name == column);
        self.model.iter().any(|(name, _)| *name == column) && !self.rows.iter().all(is_filled)
    }

    /// The insert for a request, behind the assignments that it needs.
    pub fn insert(&self, request: &Block<'_>) -> Option<String> {
        let row = self.rows.iter().find(|row| row.request.line == request.line)?;
        let mut lines = Vec::new();
        let (names, values): (Vec<String>, Vec<String>) = self.values(row, &mut lines).into_iter().unzip();
        lines.push(match names.is_empty() {
            true => format!("insert into {} (sent) values (false)", self.table),
            false => format!(
                "insert into {} ({}) values ({})",
                self.table,
                names.join(", "),
                values.join(", ")
            ),
        });
        Some(lines.join("\n"))
    }

    /// Each column of a row with its value in SQL. That lacks `fresh`, so such a value gets one of the `assignments`.
    fn values(&self, row: &Row<'_>, assignments: &mut Vec<String>) -> Vec<(String, String)> {
        let route = &self.routes[row.route];
        let mut assigned = |column: &str, value: String| {
            let lines = self.editable.pass_of(row.request);
            let variable = free(&format!("new_{column}"), |name| {
                lines.iter().any(|line| line.words.has(name))
            });
            assignments.push(format!("{variable} = {value}"));
            format!(":{variable}")
        };

        let mut values = Vec::new();
        if self.has_several_targets() {
            values.push((self.target_column.clone(), route.value.clone()));
        }
        if let Some(column) = self
            .item_column
            .filter(|item| row.values.iter().all(|(name, _)| name != item))
        {
            // The rows without an item keep their order among each other.
            values.push((column.to_owned(), row.item.map_or_else(|| "0".to_owned(), in_sql)));
        }
        for (column, value) in &row.values {
            let value = match value.has("fresh (") || value.has("select") || value.has("self") {
                true => assigned(column, self.editable.code(value)),
                false => in_sql(value),
            };
            values.push((column.clone(), value));
        }
        for (name, value) in &self.model {
            let is_open = |column: &&Column| column.name == *name && values.iter().all(|(filled, _)| filled != name);
            let value = match self.columns.iter().find(is_open) {
                Some(column) if column.is_unique && column.kind == "text" => {
                    assigned(name, format!("fresh({})", route.value))
                }
                Some(column) if column.is_unique && column.kind == "uuid" => "gen_random_uuid()".to_owned(),
                Some(column) if !column.is_sent && !column.is_unique && !value.has(":") => self.editable.code(value),
                _ => continue,
            };
            values.push(((*name).to_owned(), value));
        }
        values
    }
}

/// The type in the declaration of a column, as an edit writes it: `int`, `numeric(10,2)`, `text[]`.
fn declared_type(column: &[Word<'_>]) -> Option<String> {
    let (name, rest) = column.get(1..)?.split_first()?;
    let details = rest
        .iter()
        .take_while(|word| !word.text.starts_with(char::is_alphabetic));
    let written = String::from_iter([name].into_iter().chain(details).map(|word| word.text));
    Some(written.to_lowercase().replace("integer", "int"))
}

/// The arguments of a service have the names that its handler gives them.
fn fields<'d>(editable: &'d Editable<'d>, request: &'d Block<'d>) -> Option<Vec<SentField<'d>>> {
    let items = action(request).inside()?.items();
    if let Some(handler) = called_handler(editable, request) {
        let argument = |(name, value)| SentField {
            name,
            kind: argument_type(editable, handler, name),
            value,
        };
        return Some(parameters(handler).into_iter().zip(items).map(argument).collect());
    }
    let target = name_before_columns(action(request))?;
    let field = |item: &'d [Word<'d>]| {
        Some(SentField {
            name: item[0].text,
            kind: editable.field_type(target, item[0].text),
            value: item.get(2..)?,
        })
    };
    items.into_iter().map(field).collect()
}
