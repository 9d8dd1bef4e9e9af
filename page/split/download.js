// Downloads the second part of the Wasm module, and tries again until it has arrived. Part of `page/split.js`.

/** A download that receives nothing for this long is started again. */
const SILENCE_MS_MAX = 15_000;
/** The pause after a failure begins at the first value and doubles up to the second. */
const [PAUSE_MS_MIN, PAUSE_MS_MAX] = [500, 8_000];
/** Events that end a pause. `page/boot.js` sends the second one for its button. */
const RETRY_EVENTS = ['online', 'crashpoint-retry'];
/** Answers for a file that does not exist. S3 gives 403. */
const GONE_STATUSES = [403, 404, 410];

/** A deployment has replaced the files of the open version. */
class GoneError extends Error {}

/** @param {Response} response */
async function isGone(response) {
  if (GONE_STATUSES.includes(response.status)) return true;
  // Some hosts answer every unknown address with the front page.
  const isPage = response.headers.get('Content-Type')?.startsWith('text/html');
  return isPage && (await response.clone().text()).includes('name="second-part"');
}

/**
 * @param {URL} url
 * @param {RequestCache} cache
 * @returns {Promise<WebAssembly.Module>}
 */
async function compile(url, cache) {
  const request = new AbortController();
  let timer;
  const awaitBytes = () => {
    clearTimeout(timer);
    timer = setTimeout(() => request.abort(), SILENCE_MS_MAX);
  };
  try {
    awaitBytes();
    const response = await fetch(url, { cache, signal: request.signal });
    if (await isGone(response)) throw new GoneError();
    if (!response.ok) throw new Error(`${url}: ${response.status}`);
    response.clone().body.pipeTo(new WritableStream({ write: awaitBytes })).catch(() => {});
    const canStream = response.headers.get('Content-Type') === 'application/wasm';
    return await (canStream ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer()));
  } finally {
    clearTimeout(timer);
  }
}

/** @param {number} milliseconds */
function pauseBeforeRetry(milliseconds) {
  const listening = new AbortController();
  return new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
    for (const type of RETRY_EVENTS) addEventListener(type, resolve, { signal: listening.signal });
  }).finally(() => listening.abort());
}

/**
 * Returns the compiled module. It never fails.
 * @param {URL} url
 * @param {(state: 'failed' | 'gone') => void} report Called after each failure.
 * @returns {Promise<WebAssembly.Module>}
 */
async function download(url, report) {
  for (let failures = 0; ; failures++) {
    try {
      // The browser may have cached the wrong answer, such as the login page of a hotel's network.
      return await compile(url, failures ? 'reload' : 'default');
    } catch (error) {
      report(error instanceof GoneError ? 'gone' : 'failed');
      await pauseBeforeRetry(Math.min(PAUSE_MS_MIN * 2 ** failures, PAUSE_MS_MAX));
    }
  }
}
