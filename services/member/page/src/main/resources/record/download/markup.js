// Builds an HTML file as text. Every string is escaped, so text from a record can never become markup.

/** @type {Record<string, string>} */
const ENTITIES = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** @type {(text: string) => string} */
const escape = (text) => text.replace(/[&<>"]/g, (character) => ENTITIES[character]);

class Markup {
  /** @param {string} html */
  constructor(html) {
    this.html = html;
  }
}

/** @type {(content: unknown[]) => string} */
const serialize = (content) => content.flat(Infinity).filter(Boolean).map((each) => (each instanceof Markup ? each.html : escape(String(each)))).join('');

/**
 * Returns an element. Nested arrays are flattened, and empty values are skipped.
 *
 * @param {string} selector the element's name, optionally with classes, as in `p.notice`
 * @param {unknown[]} content
 */
export function tag(selector, ...content) {
  const [name, ...classes] = selector.split('.').filter(Boolean);
  return new Markup(`<${name}${classes.length > 0 ? ` class="${escape(classes.join(' '))}"` : ''}>${serialize(content)}</${name}>`);
}

const STYLE = `
body { max-width: 50rem; margin: 0 auto; padding: 1rem; color: #16272c; background: #fff; font: 1rem/1.45 system-ui, sans-serif; overflow-wrap: break-word; }
h1 { margin: 0.2rem 0; font-size: 1.6rem; line-height: 1.2; }
h2 { margin: 1.4rem 0 0.3rem; border-bottom: 2px solid #0f766e; font-size: 1.15rem; }
h3 { margin: 0.9rem 0 0.2rem; font-size: 1rem; }
p, ul { margin: 0.2rem 0; padding: 0; }
li { padding: 0.35rem 0; border-top: 1px solid #dbe4e4; list-style: none; }
li:first-child { border: 0; }
li li, li li:first-child { margin: 0.2rem 0; padding: 0 0.7rem; border: 0; border-inline-start: 3px solid #8a5a00; }
small { display: block; }
small, .quiet, thead, footer { color: #4c5f65; font-size: 0.85rem; }
footer { margin-top: 1.5rem; padding-top: 0.5rem; border-top: 1px solid #b9c8c9; }
.note { white-space: pre-line; }
.notice { margin: 0.5rem 0; padding: 0.4rem 0.7rem; border: 1px solid #8a5a00; border-radius: 6px; background: #fdf1d6; }
.label { color: #7a4f00; font-weight: 600; }
.abnormal, .critical { color: #b3261e; font-weight: 700; }
table { width: 100%; border-collapse: collapse; table-layout: fixed; font-size: 0.95rem; }
th, td { padding: 0.3rem 0.6rem 0.3rem 0; border-top: 1px solid #dbe4e4; text-align: start; vertical-align: top; }
thead th { border: 0; }
th:first-child { width: 30%; }
thead th:last-child { width: 25%; }
tbody th { font-weight: 600; }
.column { display: none; }
@media screen and (max-width: 36rem) {
  thead { display: none; }
  tr { display: block; padding: 0.35rem 0; border-top: 1px solid #dbe4e4; }
  th:first-child, td { display: block; width: auto; padding: 0; border: 0; }
  .column { display: inline; color: #4c5f65; }
}
@page { margin: 16mm; }
@media print {
  html { font-size: 10pt; }
  body { max-width: none; padding: 0; }
  h2, h3 { break-after: avoid; }
  li, tr, .notice { break-inside: avoid; }
}`;

/**
 * Returns a complete file. Its policy forbids scripts and any request to the network.
 *
 * @type {(language: string, title: string, ...body: unknown[]) => string}
 */
export const htmlFile = (language, title, ...body) => `<!doctype html>
<html lang="${escape(language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(title)}</title>
<style>${STYLE}</style>
</head>
<body>${serialize(body)}</body>
</html>
`;
