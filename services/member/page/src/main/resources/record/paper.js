// The copy on paper: whose and when, and a code that leads back to the record, where the reader's own browser checks it.

import { workplaceName } from './attribution.js';
import { el } from './element.js';
import { words } from './words.js';

/** The address of a record's page, without anything that signs in. */
const address = (record) => new URL(`./?card=${record.cards[0].card}`, import.meta.url).href;

async function code(text) {
  const { default: QrCreator } = await import('./qr-creator.js');
  const picture = el('canvas', { role: 'img', 'aria-label': words.scan });
  QrCreator.render({ text, size: 600, radius: 0, quiet: 2, ecLevel: 'M', background: '#fff' }, picture);
  return picture;
}

/** The code is drawn when the browser has nothing else to do. */
export function paperPart(view) {
  const to = address(view.record);
  const place = el('div', { class: 'code' }, el('small', {}, words.scan), el('small', {}, to),
    view.record.cards.map((each) => el('small', { class: 'card-id' }, words.cardId(each.card))));
  (globalThis.requestIdleCallback ?? setTimeout)(async () => place.prepend(await code(to)));
  return el('footer', {}, el('p', { class: 'quiet' }, words.printed(workplaceName(view))), place);
}
