// Runs the demonstrations, and shows each step when the server reports it.

/**
 * @typedef {object} Step
 * @property {'step'} type
 * @property {string} id a later step with the same id replaces this one
 * @property {string} state
 * @property {string} title
 * @property {string} detail
 * @property {{label: string, value: string}[]} facts
 * @property {string} output
 * @property {number} millis the time since the start of the demonstration
 */

/**
 * @typedef {object} Result
 * @property {'result'} type
 * @property {boolean} expected
 * @property {string} title
 * @property {string} detail
 * @property {string[]} commands
 * @property {{text: string, address: string}} [link]
 */

/** @type {Record<string, string>} The SVG path of the icon for each state of a step. */
const ICONS = {
  waiting: 'M12 5a7 7 0 0 1 7 7',
  skipped: 'M8 12h8',
  action: 'M7 12h10M13 8l4 4-4 4',
  passed: 'M7 12.5l3.5 3.5L17 9',
  warning: 'M12 7v6M12 17v.1',
  failed: 'M8.5 8.5l7 7M15.5 8.5l-7 7',
};

/**
 * @param {ParentNode} parent
 * @param {string} selector
 */
const find = (parent, selector) => /** @type {HTMLElement} */ (parent.querySelector(selector));

/**
 * Copies a template. Each element whose class is a key of `texts` gets that text, or is removed if the text is empty.
 *
 * @param {string} id
 * @param {Record<string, string>} texts
 */
function fromTemplate(id, texts = {}) {
  const { content } = /** @type {HTMLTemplateElement} */ (document.getElementById(id));
  const copy = /** @type {HTMLElement} */ (content.children[0].cloneNode(true));
  for (const [name, text] of Object.entries(texts)) {
    if (text) find(copy, `.${name}`).textContent = text;
    else find(copy, `.${name}`).remove();
  }
  return copy;
}

/** @param {Step} step */
function stepRow({ id, state, title, detail, facts, output, millis }) {
  const time = ['waiting', 'skipped'].includes(state) ? '' : `${(millis / 1000).toFixed(2)} s`;
  const row = fromTemplate('step', { title, detail, output, time });
  Object.assign(row.dataset, { id, state });
  find(row, 'path').setAttribute('d', ICONS[state]);
  if (facts.length === 0) find(row, '.facts').remove();
  else find(row, '.facts').append(...facts.map((fact) => fromTemplate('fact', fact)));
  return row;
}

/**
 * Adds a step. A step that ends a wait replaces the waiting row, and moves above the rows that still wait, so that the
 * list is in the order of events.
 *
 * @param {HTMLElement} list
 * @param {Step} step
 */
function showStep(list, step) {
  list.querySelector(`[data-id="${CSS.escape(step.id)}"]`)?.remove();
  list.insertBefore(stepRow(step), step.state === 'waiting' ? null : list.querySelector('[data-state="waiting"]'));
}

/**
 * @param {HTMLElement} panel
 * @param {Result} result
 */
function showResult(panel, { expected, title, detail, link, commands }) {
  panel.querySelectorAll('[data-state="waiting"]').forEach((row) => row.remove());
  panel.dataset.outcome = expected ? 'expected' : 'unexpected';
  find(panel, '[role="status"]').replaceChildren(fromTemplate('verdict', { title, detail }));
  const next = fromTemplate('next', { link: link?.text ?? '', commands: commands.join('\n\n') });
  if (link) find(next, '.link').setAttribute('href', link.address);
  if (commands.length === 0) find(next, 'details').remove();
  find(panel, '.outcome').append(next);
}

/**
 * Yields each line of a response as soon as the line is complete.
 *
 * @param {Response} response
 * @returns {AsyncGenerator<Step | Result>}
 */
async function* events(response) {
  const reader = /** @type {ReadableStream} */ (response.body).pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const lines = (rest + chunk.value).split('\n');
    rest = lines.pop() ?? '';
    yield* lines.map((line) => JSON.parse(line));
  }
}

/**
 * @param {string} detail
 * @returns {Result}
 */
const failure = (detail) => ({ type: 'result', expected: false, title: 'The demonstration did not finish', detail, commands: [] });

/**
 * Runs a demonstration on the server.
 *
 * @param {string} name
 * @param {HeadersInit} headers
 * @param {(step: Step) => void} onStep
 * @returns {Promise<Result>}
 */
async function request(name, headers, onStep) {
  const disconnected = failure("The connection was lost. If you have restarted 'countersign up', open the new address that it printed.");
  try {
    const response = await fetch(`demonstrations/${name}`, { method: 'POST', headers });
    if (!response.ok) return failure(`The server returned the status ${response.status}.`);
    for await (const event of events(response)) {
      if (event.type === 'result') return event;
      onStep(event);
    }
    return disconnected;
  } catch {
    return disconnected;
  }
}

/**
 * @param {HTMLElement} demonstration
 * @param {HeadersInit} headers
 */
async function run(demonstration, headers) {
  const button = find(demonstration, 'button');
  const panel = find(demonstration, '.panel');
  const list = find(panel, '.steps');
  document.querySelectorAll('.demonstration').forEach((each) => each.classList.toggle('selected', each === demonstration));
  // A disabled button would lose the keyboard focus.
  if (button.ariaDisabled === 'true') return;
  button.ariaDisabled = 'true';
  find(button, '.label').textContent = 'Running…';
  list.replaceChildren();
  panel.querySelectorAll('.verdict, .next').forEach((part) => part.remove());
  panel.dataset.outcome = 'running';
  find(demonstration, '.card').scrollIntoView();
  showResult(panel, await request(demonstration.dataset.name ?? '', headers, (step) => showStep(list, step)));
  button.ariaDisabled = null;
  find(button, '.label').textContent = 'Run again';
}

/**
 * Connects the buttons of the demonstrations.
 *
 * @param {HeadersInit} headers the headers that authorize a request to the start page's server
 */
export function enableDemonstrations(headers) {
  for (const demonstration of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.demonstration'))) {
    const panel = fromTemplate('panel');
    find(panel, '[role="log"]').ariaLabel = find(demonstration, 'h3').textContent;
    demonstration.append(panel);
    find(demonstration, 'button').addEventListener('click', () => run(demonstration, headers));
  }
}
