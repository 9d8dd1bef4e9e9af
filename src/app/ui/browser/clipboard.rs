//! Writes to the clipboard.

use gloo::utils::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlDocument, HtmlTextAreaElement};
use yew::Callback;

/// Puts a text on the clipboard and reports whether it succeeded.
pub fn copy_text(text: String, done: Callback<bool>) {
    let navigator = window().navigator();
    // `navigator.clipboard` is undefined outside a secure context, although its type is not optional.
    let offered = js_sys::Reflect::get(&navigator, &"clipboard".into()).is_ok_and(|value| !value.is_undefined());
    if !offered {
        done.emit(copy_selected(&text));
        return;
    }
    let copied = navigator.clipboard().write_text(&text);
    wasm_bindgen_futures::spawn_local(async move {
        let copied = wasm_bindgen_futures::JsFuture::from(copied).await.is_ok();
        done.emit(copied || copy_selected(&text));
    });
}

/// Fallback without the Clipboard API: copies the selection of a temporary text area.
fn copy_selected(text: &str) -> bool {
    let copy = || -> Result<bool, JsValue> {
        let field: HtmlTextAreaElement = document().create_element("textarea")?.unchecked_into();
        field.set_value(text);
        field.set_attribute("class", "off-screen")?;
        // Nothing outside an open dialog can be selected.
        let parent = document()
            .query_selector("dialog[open]")?
            .unwrap_or_else(|| gloo::utils::body().into());
        parent.append_child(&field)?;
        field.select();
        let copied = document().unchecked_into::<HtmlDocument>().exec_command("copy");
        field.remove();
        copied
    };
    copy().unwrap_or(false)
}
