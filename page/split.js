// Loads the Wasm module in two parts. `tools/split.mjs` appends this file, and the constant SECOND_PART, to the script that
// wasm-bindgen writes. It wraps two functions of that script.
//
// The first part has what the front page needs for its first view and a drag. The second part follows in the background.
const secondUrl = new URL(SECOND_PART, import.meta.url);
/** The worker, a link and an embedded page need the second part from the start. */
const needsBothParts = typeof document === 'undefined' || location.hash.length > 1 || 'embed' in document.documentElement.dataset;

const [ownImports, ownStart] = [__wbg_get_imports(), __wbg_finalize_init];
let firstPart;
let secondPart;

const instantiateSecondPart = (module) => {
  secondPart ??= new WebAssembly.Instance(module, { ...ownImports, first: firstPart });
};

const compileSecondPart = async () => {
  const response = await fetch(secondUrl);
  if (!response.ok) throw new Error(`${secondUrl}: ${response.status}`);
  const canStream = response.headers.get('Content-Type') === 'application/wasm';
  return canStream ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
};

// Called when a function of the second part is needed before it has arrived. Wasm cannot wait for a promise, so the request
// blocks: a click in the first seconds is late, but not lost.
const complete = () => {
  const request = new XMLHttpRequest();
  request.open('GET', secondUrl, false);
  // A blocking request returns only text. This character set keeps each byte in the low half of a character.
  request.overrideMimeType('text/plain; charset=x-user-defined');
  try {
    request.send();
    if (request.status !== 200) throw new Error(`${secondUrl}: ${request.status}`);
    const text = request.responseText;
    instantiateSecondPart(new WebAssembly.Module(new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))));
  } catch (error) {
    dispatchEvent(new CustomEvent('crashpoint-incomplete', { detail: [String(error)] }));
    throw error;
  }
};

const requested = needsBothParts && compileSecondPart();
__wbg_get_imports = () => ({ ...ownImports, parts: { complete } });
__wbg_finalize_init = async (instance, module) => {
  firstPart = instance.exports;
  if (requested) instantiateSecondPart(await requested);
  // Requested only now, so that it does not slow down the first part. After a failure, `complete` tries again.
  else compileSecondPart().then(instantiateSecondPart, () => {});
  return ownStart(instance, module);
};
