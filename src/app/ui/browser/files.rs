//! Files that the reader opens, drops on the page, or saves. Nothing is sent anywhere.

use crate::language::input::{self, NotText, TextKind};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DataTransfer, DragEvent, File, FileList, FileReader, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// Larger files are no scenarios.
const SIZE_MAX: f64 = crate::base::limits::PAGE_FILE_BYTES as f64;

type ReadFiles = Result<Vec<String>, NotText>;

/// Reads the files that were chosen in a field.
pub fn read_chosen_files(event: &Event, done: Callback<ReadFiles>) {
    let field: HtmlInputElement = event.target_unchecked_into();
    read(field.files(), done);
    // The same file can be chosen again.
    field.set_value("");
}

/// Reads files that are dropped anywhere on the page, where the browser would leave the page and show them.
pub fn on_dropped_files(done: Callback<ReadFiles>) -> [EventListener; 2] {
    let listen = |kind: &'static str, dropped: Option<Callback<ReadFiles>>| {
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&window(), kind, options, move |event| {
            let files = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
            let Some(files) = files.filter(|data| data.types().includes(&JsValue::from("Files"), 0)) else {
                return;
            };
            event.prevent_default();
            if let Some(done) = &dropped {
                read(files.files(), done.clone());
            }
        })
    };
    [listen("dragover", None), listen("drop", Some(done))]
}

/// Reads texts that are pasted anywhere but in a text field. Of the program's field it takes those that are `no_program`.
pub fn on_pasted_text(no_program: fn(&str) -> bool, pasted: Callback<String>) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "paste", options, move |event| {
        // The type of the event would be a further part of the download.
        let data = js_sys::Reflect::get(event, &"clipboardData".into());
        let data = data.ok().and_then(|data| data.dyn_into::<DataTransfer>().ok());
        let text = data.and_then(|data| data.get_data("text/plain").ok());
        let Some(text) = text.filter(|text| !text.trim().is_empty()) else {
            return;
        };
        let is_taken =
            !super::is_in(event, "input, textarea") || super::is_in(event, ".program-field") && no_program(&text);
        if is_taken {
            event.prevent_default();
            pasted.emit(text);
        }
    })
}

fn read(files: Option<FileList>, done: Callback<ReadFiles>) {
    let Some(files) = files else { return };
    let files = (0..files.length()).filter_map(|index| files.get(index));
    let files = Vec::from_iter(files);
    wasm_bindgen_futures::spawn_local(async move {
        let mut texts = Vec::new();
        for file in &files {
            // An empty text gets the notice that names the largest size.
            if file.size() > SIZE_MAX {
                texts.push(Ok(String::new()));
            } else if let Some(text) = text_of(file).await {
                // The browser does not say whether it has replaced bytes. If it has not, only a byte-order mark can be missing.
                let is_unchanged = [0, '\u{feff}'.len_utf8()]
                    .iter()
                    .any(|mark| (mark + text.len()) as f64 == file.size());
                texts.push(input::decoded(text, !is_unchanged, TextKind::Scenario));
            }
        }
        done.emit(texts.into_iter().collect());
    });
}

/// Reads UTF-8, or the encoding that a byte-order mark names. `None` if the browser cannot read the file.
async fn text_of(file: &File) -> Option<String> {
    let reader = FileReader::new().ok()?;
    let ended = js_sys::Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_text_with_label(file, "utf-8").ok()?;
    wasm_bindgen_futures::JsFuture::from(ended).await.ok()?;
    reader.result().ok()?.as_string()
}

/// Offers a text as a download.
pub fn save_file(name: &str, text: &str) {
    let save = || -> Result<(), JsValue> {
        let link: HtmlElement = document().create_element("a")?.unchecked_into();
        let content = String::from(js_sys::encode_uri_component(text));
        link.set_attribute("href", &format!("data:text/plain;charset=utf-8,{content}"))?;
        link.set_attribute("download", name)?;
        link.click();
        Ok(())
    };
    // Setting attributes of a new element cannot fail.
    let _ = save();
}
