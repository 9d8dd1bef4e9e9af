//! The rows that a script inserts. A dump has real data, so their texts and numbers are replaced unless the user asks to keep them.

use super::dialect;
use super::schema::{ColumnDefault, Schema, ScriptRow, require};
use super::stand_ins::StandIns;
use super::write::is_valid;
use crate::base::limits;
use crate::import::script::{SqlWord, SqlWordKind, SqlWords, identifier, items};
use crate::import::sql_notes::{Applied, SqlNote};
use std::collections::BTreeSet;

/// Bytes of all rows in the scenario.
const ROWS_BYTES_MAX: usize = 16 * 1024;

/// Bytes that are compiled to find the rows that the database refuses.
const CHECKED_BYTES_MAX: usize = 4 * 1024 * 1024;

impl Schema {
    /// After `insert`.
    pub fn insert(&mut self, mut words: SqlWords<'_>) -> Applied {
        require(self.row_count < limits::SCRIPT_ROWS, SqlNote::Rows)?;
        let is_ignored = words.eat("ignore|or ignore");
        words.eat("into");
        let table = self.table(&mut words).map_err(|_| SqlNote::Rows)?;
        let table = &mut self.tables[table];
        let columns: Vec<String> = match words.group() {
            Some(named) => items(named).iter().map(|name| name[0].text.clone()).collect(),
            None => table.columns.iter().map(|column| column.name.clone()).collect(),
        };
        words.eat("overriding system value");
        require(words.eat("values"), SqlNote::Rows)?;
        for row in items(words.until("on returning")) {
            require(self.row_count < limits::SCRIPT_ROWS, SqlNote::Rows)?;
            let values = items(SqlWords(row).group().ok_or(SqlNote::Rows)?);
            let values = values.into_iter().map(<[SqlWord]>::to_vec);
            self.row_count += 1;
            table.rows.push(ScriptRow {
                line: self.line,
                values: columns.iter().cloned().zip(values).collect(),
                may_exist: is_ignored || words.has("nothing"),
            });
        }
        Ok(())
    }

    /// Appends the rows that the database accepts.
    pub fn write_rows(&mut self, text: &mut String, keeps_values: bool) {
        if !keeps_values {
            self.replace_values();
        }
        let mut rows = Vec::new();
        for table in &self.tables {
            let head = format!("insert into {}", table.name.name);
            rows.extend(table.rows.iter().map(|row| (row.line, head.clone(), row.written())));
        }
        let (end, mut checked) = (text.len() + ROWS_BYTES_MAX, 0);
        // A dump has the rows of a parent after those that refer to them.
        loop {
            let before = rows.len();
            rows.retain(|(_, head, values)| {
                let longer = format!("{text}  {head} {values}\n");
                checked += longer.len();
                let is_accepted = longer.len() <= end && checked <= CHECKED_BYTES_MAX && is_valid(&longer);
                if is_accepted {
                    *text = longer;
                }
                !is_accepted
            });
            if rows.len() == before {
                break;
            }
        }
        for (line, head, _) in rows {
            self.notes.add(line, SqlNote::Rows, &head);
        }
    }

    fn replace_values(&mut self) {
        let rows = self.tables.iter().flat_map(|table| &table.rows);
        let values = rows.flat_map(|row| &row.values).map(|(_, value)| value.as_slice());
        let mut stand_ins = StandIns::new(self.values_of_design(), values);
        for table in &mut self.tables {
            for row in &mut table.rows {
                let before = row.written();
                row.values.iter_mut().for_each(|(_, value)| stand_ins.put_into(value));
                if row.written() != before {
                    self.notes.add(row.line, SqlNote::ValuesReplaced, &table.name.name);
                }
            }
        }
    }

    /// The texts and numbers of enums, defaults and conditions.
    fn values_of_design(&self) -> BTreeSet<String> {
        let mut texts = BTreeSet::from(["", "t", "f", "true", "false", "0", "1", "{}", "[]"].map(str::to_owned));
        texts.extend(self.enums.iter().flat_map(|(_, labels)| labels).cloned());
        for table in &self.tables {
            let defaults = table.columns.iter().flat_map(|column| match &column.default {
                ColumnDefault::Value(value) => value.as_slice(),
                _ => &[],
            });
            let words = defaults.chain(table.constraints.iter().flat_map(|key| &key.condition));
            let words = words.filter(|word| matches!(word.kind, SqlWordKind::Text | SqlWordKind::Number));
            texts.extend(words.map(|word| word.text.clone()));
        }
        texts
    }
}

impl ScriptRow {
    /// The insert behind the name of its table.
    fn written(&self) -> String {
        let columns: Vec<String> = self.values.iter().map(|(column, _)| identifier(column)).collect();
        let values: Vec<String> = self.values.iter().map(|(_, value)| dialect::value(value)).collect();
        let conflict = if self.may_exist { " on conflict do nothing" } else { "" };
        format!("({}) values ({}){conflict}", columns.join(", "), values.join(", "))
    }
}
