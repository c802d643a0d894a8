// The page on which a payer reviews and decides one claim.

import { acceptsSettlements } from '../editing/target.js';
import { el } from '../element.js';
import { lookup, many } from '../format/json.js';
import { button, failure, later, link } from '../parts.js';
import { checkEntry } from '../proof.js';
import { readResources } from '../readings.js';
import { readRecord } from '../record.js';
import { createView } from '../view.js';
import { identityWarnings } from '../warnings.js';
import { parseDecimals } from './amounts.js';
import { careProofPart } from './care-proof.js';
import { appealsPart, authorizationNotes, claimNumber, decisionsPart, earlierPayersPart, linesPart, summary } from './claim-details.js';
import { claimTask, conflictOf, correctionOf } from './claim-task.js';
import { words } from './claim-words.js';
import { openDecisionForm, openUpholdForm } from './decision-form.js';

/** @typedef {import('./page.js').Context} Context */
/** @typedef {import('./claim-task.js').ClaimTask} ClaimTask */
/** @typedef {import('./decision-form.js').OpenClaim} OpenClaim */

/**
 * @param {Context} context
 * @param {string} card
 * @param {string} id
 */
async function readClaim({ server }, card, id) {
  const [record, { accounts }] = await Promise.all([readRecord(server, card), server.ask(`/v1/cards/${card}/accounts`, { parse: parseDecimals })]);
  // The ids of all responses are needed to choose a free one.
  await record.load('Claim', 'ClaimResponse', 'ExplanationOfBenefit');
  return { record, task: claimTask(record, accounts, card, id) };
}

/**
 * Adds the readings of the resources that a claim contains, such as its provider and its coverage.
 *
 * @type {(task: ClaimTask, server: Context['server']) => Promise<ClaimTask>}
 */
const withContained = async (task, server) => ({ ...task, claim: { ...task.claim, contained: await readResources(server, many(task.claim.resource.contained)) } });

/** @param {OpenClaim} claim */
function actions(claim) {
  const { view, task } = claim;
  const correction = correctionOf(task, view.record.organization);
  if (!correction && !['new', 'appealed', 'rest'].includes(task.status)) return null;
  if (!acceptsSettlements(view, task.claim.card) || !view.consortium.writes(view.record.organization, 'insurance')) return el('p', { class: 'quiet' }, words.readOnly);
  return el('p', { class: 'buttons' }, task.status === 'appealed'
    ? [button(words.change, () => openDecisionForm(claim)), button(words.uphold, () => openUpholdForm(claim))]
    : [task.status !== 'decided' && button(words.decide, () => openDecisionForm(claim)), correction && button(words.correct, () => openDecisionForm({ ...claim, task: correction }))]);
}

/** @param {OpenClaim} claim */
function claimParts(claim) {
  const { view, task } = claim;
  return [
    el('section', {}, el('h2', {}, words.claimTitle(claimNumber(task.claim.resource))),
      el('p', { class: 'state', role: 'status', tabindex: '-1' }, lookup(words.statuses, task.status)),
      task.isIncomplete && el('p', { class: 'notice' }, words.incomplete), identityWarnings(view),
      summary(task, view), authorizationNotes(task), checkEntry(task.claim, view, true), actions(claim)),
    appealsPart(task), decisionsPart(task, view), linesPart(task), earlierPayersPart(task, view), careProofPart(task.claim, view),
  ];
}

/**
 * @param {Context} context
 * @param {string} card
 * @param {string} id the id of the Claim on its card
 */
export function claimPage(context, card, id) {
  const readCurrent = () => readClaim(context, encodeURIComponent(card), id);
  const read = async () => {
    const { record, task } = await readCurrent();
    return { record, task: task && await withContained(task, context.server) };
  };
  const draw = (/** @type {Awaited<ReturnType<typeof read>>} */ { record, task }) => {
    if (!task) return [el('p', { class: 'notice' }, words.unknownClaim)];
    const view = createView({ ...context, record, refresh, signal: new AbortController().signal });
    return claimParts({ view, task, findConflict: async () => conflictOf(task, (await readCurrent()).task) }).filter(Boolean);
  };
  const place = later(read, draw);
  async function refresh() {
    place.replaceChildren(.../** @type {Node[]} */ (await read().then(draw, (problem) => [failure(problem, refresh)])));
    if (!document.querySelector('dialog[open]')) /** @type {HTMLElement | null} */ (place.querySelector('.state'))?.focus();
  }
  return el('div', { class: 'claim-page' }, el('p', {}, link(words.backToQueue, '?worklists=claims')), place);
}
