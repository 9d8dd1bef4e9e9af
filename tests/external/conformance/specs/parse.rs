//! Reads the specs of PostgreSQL's isolation tester (`src/test/isolation/README`).

#[derive(Clone, Debug, Default)]
pub struct Spec {
    pub setup: Vec<String>,
    pub sessions: Vec<SpecSession>,
    /// Names of steps. Empty: all interleavings of the sessions.
    pub permutations: Vec<Vec<String>>,
}

#[derive(Clone, Debug, Default)]
pub struct SpecSession {
    pub setup: String,
    /// Names and SQL.
    pub steps: Vec<(String, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Token {
    Word(String),
    /// The text between braces.
    Sql(String),
}

impl Spec {
    /// Errors: the first unexpected word.
    pub fn read(text: &str) -> Result<Spec, String> {
        let mut tokens = tokens(text).into_iter().peekable();
        let mut spec = Spec::default();
        while let Some(token) = tokens.next() {
            let Token::Word(word) = token else {
                return Err("SQL without a keyword before it".to_string());
            };
            let mut name = || match tokens.next() {
                Some(Token::Word(name)) => Ok(name),
                _ => Err(format!("{word} without a name")),
            };
            match word.as_str() {
                "session" => {
                    name()?;
                    spec.sessions.push(SpecSession::default());
                }
                "step" => {
                    let name = name()?;
                    let sql = sql(tokens.next())?;
                    let session = spec.sessions.last_mut().ok_or("a step before the first session")?;
                    session.steps.push((name, sql));
                }
                "setup" => match spec.sessions.last_mut() {
                    Some(session) => session.setup = sql(tokens.next())?,
                    None => spec.setup.push(sql(tokens.next())?),
                },
                "teardown" => drop(sql(tokens.next())?),
                "permutation" => {
                    let mut steps = Vec::new();
                    while let Some(Token::Word(step)) = tokens.next_if(|next| *next != word_token("permutation")) {
                        steps.push(step);
                    }
                    spec.permutations.push(steps);
                }
                other => return Err(format!("unexpected '{other}'")),
            }
        }
        Ok(spec)
    }
}

fn word_token(word: &str) -> Token {
    Token::Word(word.to_string())
}

fn sql(token: Option<Token>) -> Result<String, String> {
    match token {
        Some(Token::Sql(sql)) => Ok(sql),
        _ => Err("expected SQL in braces".to_string()),
    }
}

/// Words, also in double quotes, and SQL in braces. Skips comments and the blocker marks of permutations, `(*)`: they only decide
/// when the tester reports a step.
fn tokens(text: &str) -> Vec<Token> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        let (end, skipped) = match first {
            '#' => (rest.find('\n'), 0),
            '{' => (rest.find('}'), 1),
            '(' => (rest.find(')'), 1),
            '"' => (rest.get(1..).and_then(|rest| rest.find('"')).map(|end| end + 1), 1),
            _ => (rest.find(|char: char| char.is_whitespace() || "{(#".contains(char)), 0),
        };
        let end = end.unwrap_or(rest.len());
        let inside = rest.get(skipped..end).unwrap_or_default().to_string();
        match first {
            '#' | '(' => {}
            '{' => tokens.push(Token::Sql(inside)),
            _ => tokens.push(Token::Word(inside)),
        }
        rest = rest.get(end + skipped..).unwrap_or_default().trim_start();
    }
    tokens
}
