// The section of the sharing tab in which a user downloads a readable summary, or the FHIR summary or the whole record.

import { el } from '../element.js';
import { button, part, quiet } from '../parts.js';
import { DownloadProgress } from './progress.js';
import { saveFile } from './save.js';
import { words } from './words.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {'readable' | 'summary' | 'record'} Kind */

const READABLE_FILE = 'health-summary.html';

/**
 * Downloads one file and returns its name. The name does not identify the patient.
 *
 * @type {(view: View, options: {kind: Kind, withProof: boolean, restricted: boolean}) => Promise<string>}
 */
async function download(view, { kind, withProof, restricted }) {
  if (kind === 'readable') {
    saveFile(READABLE_FILE, await (await import('./readable.js')).fetchReadableSummary(view, restricted));
    return READABLE_FILE;
  }
  const { fetchRecord, fetchSummary } = await import('./bundles.js');
  const bundle = await (kind === 'summary' ? fetchSummary(view, restricted) : fetchRecord(view));
  const name = withProof ? `${kind}-with-proof.zip` : `${kind}.json`;
  saveFile(name, withProof ? await (await import('./excerpt.js')).buildExcerpt(view, `${kind}.json`, bundle) : bundle);
  return name;
}

/** @param {View} view */
export function downloadPart(view) {
  if (view.record.isErased || !view.record.of('Patient').length) return null;
  const progress = new DownloadProgress();
  const restricted = /** @type {HTMLInputElement} */ (el('input', { type: 'checkbox', checked: '' }));
  /** @type {(text: string, kind: Kind, withProof: boolean) => HTMLElement} */
  const action = (text, kind, withProof) => button(text, () => progress.run(() => download(view, { kind, withProof, restricted: restricted.checked })));

  return part(words.title, el('div', { class: 'download' },
    quiet(words.unencrypted),
    view.record.reads('medical') && [
      el('h3', {}, words.summary),
      // A guardian must not be led to wonder about restricted entries. The server includes only those that were shared.
      view.consortium.enforcesConsent && !view.isGuardian && el('label', {}, restricted, words.withRestricted),
      el('p', {}, words.readableHint),
      el('div', {}, action(words.downloadReadable, 'readable', false)),
      el('p', {}, words.summaryHint),
      el('div', {}, action(words.downloadSummary, 'summary', false), action(words.downloadSummaryProof, 'summary', true)),
    ],
    el('h3', {}, words.record),
    el('p', {}, words.recordHint, !view.isGuardian && ` ${words.recordHasRestricted}`),
    el('div', {}, action(words.downloadRecord, 'record', false), action(words.downloadRecordProof, 'record', true)),
    progress.elements,
    el('details', {}, el('summary', {}, words.about), el('p', {}, words.proves), el('p', {}, words.provesNot), el('p', {}, words.howToVerify),
      el('p', {}, el('code', {}, 'countersign verify --pack record-with-proof.zip --consortium consortium.json')))));
}
