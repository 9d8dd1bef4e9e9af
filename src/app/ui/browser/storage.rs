//! The local storage, and the session storage of a tab. A browser may forbid them; reading then finds nothing.

use gloo::utils::window;
use web_sys::Storage;

pub fn stored(key: &str) -> Option<String> {
    window().local_storage().ok()??.get_item(key).ok()?
}

/// Returns the keys with this prefix, without the prefix.
pub fn stored_keys(prefix: &str) -> Vec<String> {
    let Ok(Some(storage)) = window().local_storage() else {
        return Vec::new();
    };
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok().flatten());
    keys.filter_map(|key| Some(key.strip_prefix(prefix)?.to_owned()))
        .collect()
}

/// Returns the keys with this prefix, without the prefix, and their values.
pub fn all_stored(prefix: &str) -> Vec<(String, String)> {
    let keys = stored_keys(prefix).into_iter();
    keys.filter_map(|key| {
        let value = stored(&format!("{prefix}{key}"))?;
        Some((key, value))
    })
    .collect()
}

/// Stores a value for the next visit, or removes it. Returns false if the storage is full or forbidden.
pub fn store(key: &str, value: Option<&str>) -> bool {
    write(window().local_storage().ok().flatten(), key, value)
}

pub fn stored_in_tab(key: &str) -> Option<String> {
    window().session_storage().ok()??.get_item(key).ok()?
}

/// As [`store`], but the value lasts only until the tab is closed.
pub fn store_in_tab(key: &str, value: Option<&str>) -> bool {
    write(window().session_storage().ok().flatten(), key, value)
}

fn write(storage: Option<Storage>, key: &str, value: Option<&str>) -> bool {
    let Some(storage) = storage else {
        return false;
    };
    let stored = match value {
        Some(value) => storage.set_item(key, value),
        None => storage.remove_item(key),
    };
    stored.is_ok()
}
