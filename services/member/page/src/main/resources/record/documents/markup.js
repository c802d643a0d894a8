// Displays HTML and C-CDA narrative. The source is parsed into an inert document, from which only text and structure are
// copied into new elements. No element or attribute of the source enters the page, so nothing can run or load.

import { el } from '../element.js';
import { words } from './words.js';

const XHTML = 'http://www.w3.org/1999/xhtml';
const CDA = 'urn:hl7-org:v3';

const KEPT = 'p div span br hr ul ol li dl dt dd table caption thead tbody tfoot tr th td blockquote pre b strong i em u s del ins sub sup mark';

/** The element that is created for each source element. Any other element contributes only its content. */
const ELEMENTS = new Map([
  ...KEPT.split(' ').map((name) => /** @type {[string, string]} */ ([name, name])),
  ...'address article aside center details fieldset figcaption figure footer form header legend main nav section summary'.split(' ')
    .map((name) => /** @type {[string, string]} */ ([name, 'div'])),
  ['strike', 's'], ['paragraph', 'p'], ['item', 'li'], ['content', 'span'],
]);

const WITHOUT_CONTENT = new Set(['script', 'style', 'head', 'template', 'title', 'link', 'meta', 'base', 'datalist']);
const EMBEDDED = new Set(['img', 'svg', 'iframe', 'object', 'embed', 'video', 'audio', 'canvas', 'rendermultimedia']);
const INLINE_IMAGE = /^data:image\/(png|jpeg|gif|webp);base64,/;

/** @type {(source: Node) => (Node | string)[]} */
const copyChildren = (source) => [...source.childNodes].flatMap(copy);

/** @param {Element} source */
function embedded(source) {
  const [address, description] = [source.getAttribute('src') ?? '', source.getAttribute('alt') ?? ''];
  return source.localName === 'img' && INLINE_IMAGE.test(address)
    ? el('img', { src: address, alt: description || words.image })
    : el('span', { class: 'omitted' }, words.omitted(description));
}

/**
 * Returns the state of a form control as text, because a filled-in form is a common kind of document.
 *
 * @param {HTMLInputElement | HTMLSelectElement} control
 */
function controlText(control) {
  if ('selectedOptions' in control) return [...control.selectedOptions].map((option) => option.text).join(', ');
  if (['checkbox', 'radio'].includes(control.type)) return control.checked ? '☑ ' : '☐ ';
  return control.type === 'hidden' ? '' : control.getAttribute('value') ?? '';
}

/** @param {Element} source */
function elementName(source) {
  if (/^h[1-6]$/.test(source.localName)) return 'h3';
  if (source.localName === 'th' && !source.textContent?.trim()) return 'td';
  if (source.localName === 'list') return source.getAttribute('listType') === 'ordered' ? 'ol' : 'ul';
  return source.localName === 'caption' && source.parentElement?.localName !== 'table' ? 'b' : ELEMENTS.get(source.localName);
}

/**
 * @param {Node} node
 * @returns {(Node | string)[]}
 */
function copy(node) {
  if (node instanceof Text) return [node.data];
  if (!(node instanceof Element) || WITHOUT_CONTENT.has(node.localName)) return [];
  if (EMBEDDED.has(node.localName.toLowerCase())) return [embedded(node)];
  if (node instanceof HTMLInputElement || node instanceof HTMLSelectElement) return [controlText(node)];
  // Text that the author struck out must not read as valid.
  const isStruck = node.getAttribute('revised') === 'delete' || /line-through/i.test(node.getAttribute('style') ?? '');
  const content = copyChildren(node);
  const name = elementName(node) ?? (isStruck && 's');
  if (!name) return content;
  const numbers = ['colspan', 'rowspan', 'start'].map((key) => [key, /^\d{1,3}$/.exec(node.getAttribute(key) ?? '')?.[0]]);
  return [el(name, { ...Object.fromEntries(numbers), ...isStruck && { class: 'struck' } }, content)];
}

/** @param {unknown} content */
export const heading = (content) => el('h3', {}, content);

/**
 * Wide tables scroll inside the document, so it can take the keyboard focus.
 *
 * @param {unknown} content
 */
export const markupBox = (content) => el('div', { class: 'markup', tabindex: 0 }, content);

/**
 * Well-formed XHTML is parsed as XML, because an HTML parser would let an empty element such as `<title/>` swallow the rest.
 *
 * @param {string} html
 */
export function copyHtml(html) {
  const xml = html.includes(XHTML) ? new DOMParser().parseFromString(html, 'application/xml') : null;
  return copy(xml && !xml.querySelector('parsererror') ? xml.documentElement : new DOMParser().parseFromString(html, 'text/html').body);
}

/**
 * Returns the titles and the narrative of a C-CDA document's sections, or null if the text is not such a document.
 *
 * @param {string} xml
 */
export function copyCdaNarrative(xml) {
  const document = new DOMParser().parseFromString(xml, 'application/xml');
  const sections = [...document.getElementsByTagNameNS(CDA, 'section')];
  if (document.querySelector('parsererror') || document.documentElement.localName !== 'ClinicalDocument' || !sections.length) return null;
  return [document.documentElement, ...sections].flatMap((section) => [...section.children]).map((child) => (
    (child.localName === 'title' && heading(child.textContent)) || (child.localName === 'text' && el('div', {}, copyChildren(child)))));
}
