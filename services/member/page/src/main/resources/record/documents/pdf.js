// Displays a PDF with pdf.js, one page at a time. Pages are drawn on a canvas. The scripts, links and embedded files of a
// PDF stay inactive, because the layers of pdf.js that would activate them are not used.

import { el } from '../element.js';
import { button } from '../parts.js';
import { words } from './words.js';

const LIBRARY = new URL('../pdfjs/', import.meta.url).href;
/** A page is drawn at twice the resolution of the screen, so that small print is legible when the user zooms in. */
const OVERSAMPLING = 2;
const MAX_SIDE_PIXELS = 2400;

/**
 * @param {Uint8Array} bytes
 * @param {() => void} onMissingFont is called if a font cannot be loaded. The service provides no character maps.
 */
async function open(bytes, onMissingFont) {
  const pdfjs = await import(`${LIBRARY}pdf.js`);
  pdfjs.GlobalWorkerOptions.workerSrc = `${LIBRARY}pdf.worker.js`;
  return pdfjs.getDocument({
    data: bytes.slice(), // pdf.js takes the buffer away, and the download needs it too.
    enableXfa: false,
    useWasm: false,
    useSystemFonts: false,
    stopAtErrors: true,
    wasmUrl: LIBRARY,
    BinaryDataFactory: class {
      /** @param {{kind: string, filename: string}} request */
      async fetch({ kind, filename }) {
        const response = kind === 'cMapUrl' ? null : await fetch(LIBRARY + filename);
        if (response?.ok) return new Uint8Array(await response.arrayBuffer());
        onMissingFont();
        throw new Error(`${filename} is not available`);
      }
    },
  });
}

/**
 * @param {any} page
 * @param {string} label
 */
async function draw(page, label) {
  const { width, height } = page.getViewport({ scale: 1 });
  const scale = Math.min(innerWidth * devicePixelRatio * OVERSAMPLING / width, MAX_SIDE_PIXELS / Math.max(width, height));
  const viewport = page.getViewport({ scale });
  const canvas = el('canvas', { width: Math.ceil(viewport.width), height: Math.ceil(viewport.height), role: 'img', 'aria-label': label });
  await page.render({ canvas, viewport }).promise;
  /** @type {{items: {str: string, hasEOL: boolean}[]}} */
  const { items } = await page.getTextContent();
  // pdf.js stores null for an image that it cannot decode, and draws the page without it.
  const lacksImage = [...page.objs, ...page.commonObjs].some(([, data]) => data === null);
  return { canvas, lacksImage, text: items.map(({ str, hasEOL }) => str + (hasEOL ? '\n' : '')).join('').trim() };
}

/**
 * Returns a viewer that shows the first page. Fails if the PDF is damaged or needs a password.
 *
 * @param {Uint8Array} bytes
 * @param {AbortSignal} closed releases the PDF when the viewer is closed
 */
export async function pdfViewer(bytes, closed) {
  let lacksFont = false;
  const task = await open(bytes, () => { lacksFont = true; });
  if (closed.aborted) task.destroy();
  closed.addEventListener('abort', () => task.destroy());
  const pdf = await task.promise;
  const [position, sheet, text] = [el('span', { role: 'status' }), el('div', { class: 'sheet' }), el('pre', { class: 'original' })];
  let number = 1;

  /** @param {number} wanted */
  async function show(wanted) {
    if (wanted < 1 || wanted > pdf.numPages) return;
    number = wanted;
    const label = words.page(wanted, pdf.numPages);
    const drawn = await pdf.getPage(wanted).then((/** @type {any} */ page) => draw(page, label)).catch(() => null);
    if (number !== wanted) return;
    position.textContent = label;
    [previous.ariaDisabled, next.ariaDisabled] = [String(wanted === 1), String(wanted === pdf.numPages)];
    const isIncomplete = !drawn || drawn.lacksImage || lacksFont;
    sheet.replaceChildren(isIncomplete ? el('p', { class: 'notice', role: 'alert' }, words.pageIncomplete) : '', drawn?.canvas ?? '');
    text.textContent = drawn?.text || words.noText;
  }

  const previous = button(words.previous, () => show(number - 1));
  const next = button(words.next, () => show(number + 1));
  await show(1);
  return [
    el('p', { class: 'pager', hidden: pdf.numPages === 1 }, previous, position, next),
    sheet,
    el('details', {}, el('summary', {}, words.pageText), text),
  ];
}
