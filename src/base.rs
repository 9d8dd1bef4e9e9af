//! Values, texts, limits and small tools that all other rooms use.
//!
//! | module | job |
//! |---|---|
//! | `value` | values of cells, variables and message fields |
//! | `fact` | a committed row, an accepted message, an outside call |
//! | `texts` | the sentences of `locales`, as functions |
//! | `translated` | a text in every language |
//! | `sentences` | splits a text into its sentences, and joins them |
//! | `code_spans` | finds the code between the backticks of a sentence |
//! | `limits` | every limit of size, nesting and work |
//! | `meter` | the count of work behind all budgets and slices |
//! | `fingerprint` | the hash by which a search recognises a state |
//! | `copy_on_write` | a value that clones share until one changes it |
//! | `tree` | an ordered map whose clones share their nodes |
//! | `sorting` | one sort for all lists, which keeps the download small |
//! | `printable` | escapes for a terminal or build log |
//! | `xml` | escapes for XML and SVG |

pub(crate) mod code_spans;
pub mod copy_on_write;
pub mod fact;
pub mod fingerprint;
pub(crate) mod generated_uuids;
pub mod limits;
pub(crate) mod meter;
pub(crate) mod name_words;
pub(crate) mod printable;
pub(crate) mod sentences;
pub(crate) mod short_names;
pub mod sorting;
pub mod texts;
pub(crate) mod translated;
pub(crate) mod tree;
pub mod value;
pub mod xml;
