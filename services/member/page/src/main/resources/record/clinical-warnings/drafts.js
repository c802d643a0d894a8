// Asks the service for the clinical warnings of entries that are not saved yet, and records a clinician's override.

import { levelOf } from '../consent-terms.js';
import { distinct, many } from '../format/json.js';
import { OVERRIDE } from '../format/warning-override.js';
import { isFinding, TIMEOUT_MILLIS } from './warning.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./warning.js').Warning} Warning */

/** The service lists at most this many entries in a warning, so a full list may be incomplete. */
const MAX_EVIDENCE = 10;

/**
 * Returns the warnings of each draft, or null if the check was not possible.
 *
 * @type {(server: View['server'], card: string, resources: Json[]) => Promise<Warning[][] | null>}
 */
export async function checkDrafts(server, card, resources) {
  try {
    const { results } = await server.ask(`/v1/cards/${card}/warnings`, { method: 'POST', body: { resources }, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    return resources.map((_, index) => results[index].warnings);
  } catch {
    return null;
  }
}

/**
 * Removes a duplicate warning that rests only on entries which the drafts replace. The service cannot know that a dispense
 * belongs to the old dose if the dispense does not name its prescription.
 *
 * @type {(warnings: Warning[], replaced: import('../view.js').Entry[]) => Warning[]}
 */
export const withoutReplaced = (warnings, replaced) => warnings.filter(({ reason, evidence }) => reason !== 'possibly-current' || evidence.length >= MAX_EVIDENCE
  || evidence.length === 0 || !evidence.every(({ card, type, id }) => replaced.some((each) => each.card === card && each.type === type && each.id === id)));

/**
 * Returns whether a draft has a warning that the user has not seen in this form.
 *
 * @type {(warnings: Warning[][], seen: Warning[][]) => boolean}
 */
export const hasNewWarning = (warnings, seen) => warnings.some((all, index) => all
  .some(({ level, detail }) => !seen[index]?.some((each) => each.level === level && each.detail === detail)));

/** @type {(evidence: Warning['evidence'][number], record: View['record']) => import('../view.js').Entry | undefined} */
const entryOf = ({ card, type, id }, record) => record.target({ card }, { reference: `${type}/${id}` });

/**
 * Loads the entries on which findings rest, if the first page of a long record lacks them. A failure must not hide the
 * warnings, and leaves these entries counted as restricted.
 *
 * @type {(warnings: Warning[], record: View['record']) => Promise<void>}
 */
export async function loadEvidence(warnings, record) {
  const missing = warnings.filter(isFinding).flatMap(({ evidence }) => evidence).filter((each) => !entryOf(each, record));
  await record.load(...distinct(missing.map(({ type }) => type))).catch(() => {});
}

/**
 * Returns whether a warning rests on a restricted entry. An entry that the page has not loaded counts as restricted.
 *
 * @type {(warning: Warning, record: View['record']) => boolean}
 */
export const isRestricted = ({ evidence }, record) => evidence.some((each) => {
  const entry = entryOf(each, record);
  return !entry || Boolean(levelOf(entry));
});

/**
 * Returns a draft with the reason for saving it despite its warnings. The kind of a warning that rests on a restricted
 * entry is left out, because the readers of the new entry could conclude that such an entry exists.
 *
 * @type {(resource: Json, warnings: Warning[], reason: string, record: View['record']) => Json}
 */
export function withOverride(resource, warnings, reason, record) {
  const findings = warnings.filter(isFinding);
  if (findings.length === 0) return resource;
  const kinds = distinct(findings.filter((each) => !isRestricted(each, record)).map(({ kind }) => kind));
  const parts = [{ url: 'reason', valueString: reason }, ...kinds.map((valueCode) => ({ url: 'kind', valueCode }))];
  return { ...resource, extension: [...many(resource.extension), { url: OVERRIDE, extension: parts }] };
}
