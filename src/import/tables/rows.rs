//! The rows that a script inserts. A dump has real data, so their texts and numbers are replaced unless the user asks to keep them.

use super::dialect;
use super::stand_ins::StandIns;
use super::statements::{TableName, Translation};
use crate::base::limits;
use crate::import::script::{SqlWord, SqlWordKind, SqlWords, Statements, items, printed};
use crate::import::sql_notes::{Applied, SqlNote, require};
use std::collections::BTreeSet;

impl Translation {
    /// After `insert`.
    pub fn insert(&mut self, mut words: SqlWords<'_>) -> Applied {
        require(self.row_count < limits::SCRIPT_ROWS, SqlNote::Rows)?;
        let is_ignored = words.eat("ignore|or ignore");
        words.eat("into");
        let table = TableName::read(&mut words).map_err(|_| SqlNote::Rows)?;
        require(self.schema.table_named(&table.full).is_some(), SqlNote::Rows)?;
        let columns = dialect::key_columns(&mut words).map_or_else(|_| String::new(), |names| format!("({names})"));
        let is_unordered = self
            .unordered
            .iter()
            .any(|known| known.eq_ignore_ascii_case(&table.short));
        require(!is_unordered || !columns.is_empty(), SqlNote::RowsWithoutNames)?;
        words.eat("overriding system value");
        require(words.eat("values"), SqlNote::Rows)?;

        let rows = items(words.until("on returning"));
        let conflict = if is_ignored || words.has("nothing") {
            "on conflict do nothing"
        } else {
            ""
        };
        let mut inserted = Ok(());
        for row in rows {
            require(self.row_count < limits::SCRIPT_ROWS, SqlNote::Rows)?;
            self.row_count += 1;
            let written = items(SqlWords(row).group().ok_or(SqlNote::Rows)?);
            let mut values = Vec::new();
            for value in written {
                let harmless = self.harmless(value);
                if harmless != value {
                    self.note(SqlNote::ValuesReplaced, &table.short);
                }
                values.push(dialect::value(&harmless));
            }
            let insert = format!(
                "insert into {} {columns} values ({}) {conflict}",
                table.full,
                values.join(", ")
            );
            inserted = inserted.and(self.apply(&insert, SqlNote::Rows));
        }
        inserted
    }

    /// `select setval('ids', 7)`. Its number is the id of a row, and is replaced as that is.
    pub fn setval(&mut self, statement: &[SqlWord]) -> Applied {
        let mut harmless = statement.to_vec();
        for number in harmless.iter_mut().filter(|word| word.kind == SqlWordKind::Number) {
            *number = self.harmless(std::slice::from_ref(number)).remove(0);
        }
        if self.apply(&printed(&harmless), SqlNote::NextNumber).is_err() {
            let name = statement.iter().find(|word| word.kind == SqlWordKind::Text);
            self.note(SqlNote::NextNumber, name.map_or("setval", |name| &name.text));
        }
        Ok(())
    }

    fn harmless(&mut self, value: &[SqlWord]) -> Vec<SqlWord> {
        let mut harmless = value.to_vec();
        self.values.push(value.to_vec());
        if let Some(stand_ins) = &mut self.stand_ins {
            stand_ins.put_into(&mut harmless);
        }
        harmless
    }

    /// Harmless values for the rows that were read. Those of enums, defaults and conditions belong to the design, and stay.
    pub fn stand_ins_for_rows(&self) -> StandIns {
        let mut kept = BTreeSet::from(["", "t", "f", "true", "false", "0", "1", "{}", "[]"].map(str::to_owned));
        let labels = self.schema.enums.iter().flat_map(|known| &known.labels);
        kept.extend(labels.map(|label| label.to_string()));
        for table in &self.schema.tables {
            let defaults = table.columns.iter().flat_map(|column| &column.default);
            let checks = table.checks.iter().map(|check| &check.condition);
            let filters = table.uniques.iter().flat_map(|key| &key.filter);
            let expressions = defaults.chain(checks).chain(filters);
            let words = expressions.flat_map(|value| Statements::of(value.text()).flat_map(|own| own.words));
            let values = words.filter(|word| matches!(word.kind, SqlWordKind::Text | SqlWordKind::Number));
            kept.extend(values.map(|word| word.text));
        }
        StandIns::new(kept, self.values.iter().map(Vec::as_slice))
    }
}
