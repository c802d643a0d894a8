// Derives from a patient's record and accounts what a payer has to do about one claim.

import { many } from '../format/json.js';
import { sumCents, toCents } from './cents.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../record.js').Record} PatientRecord */
/** @typedef {{group: string, reason: string, amount: bigint}} Adjustment */

/**
 * The division of a charge into a payment and adjustments, in cents.
 *
 * @typedef {{charge?: bigint, paid: bigint, adjustments: Adjustment[]}} Settlement
 */

/**
 * A decision on a claim, or on a part of it. The adjustments of its lines add to its own.
 *
 * @typedef {Settlement & {lines: (Settlement & {sequence: number})[], paysPatient: boolean, entry?: Entry}} Decision
 */

/**
 * A charge to decide. A line without an item stands for the whole claim, or for its whole rest.
 *
 * @typedef {{item?: Json, charge?: bigint}} Line
 */

/**
 * @typedef {object} ClaimTask
 * @property {'new' | 'appealed' | 'rest' | 'decided' | 'pending' | 'voided' | 'replaced' | 'credit' | 'correction'} status
 * @property {Entry & {contained?: Entry[]}} claim the claim page adds the contained resources with their readings
 * @property {string} currency
 * @property {bigint} [charge]
 * @property {Line[]} lines the charges that the next decision covers
 * @property {Decision[]} decisions the payer's valid decisions
 * @property {(Decision & {request: string})[]} replacedPayments the payer's unreversed payments for the claims that this
 *   one replaces. `request` is the reference to their claim.
 * @property {import('../billing/accounts.js').Appeal[]} appeals
 * @property {import('../billing/accounts.js').Approval[]} approvals the lines that a prior authorization covers
 * @property {Record<'code' | 'cause' | 'detail' | 'item', string>[]} flags the lines that conflict with a prior authorization
 * @property {boolean} isIncomplete whether the organization may lack entries of the claim
 */

/** @type {(json: Json) => Settlement} */
const settlement = ({ charge, paid, adjustments }) => ({
  charge: toCents(charge),
  paid: toCents(paid),
  adjustments: many(adjustments).map((each) => ({ ...each, amount: toCents(each.amount) })),
});

/**
 * Finds the entry of one of a claim's responses. Its FHIR id can differ from the entry's id on its card.
 *
 * @type {(record: PatientRecord, row: Json, reference: string) => Entry | undefined}
 */
function entryOf(record, { sources }, reference) {
  const stored = many(sources).find(({ source }) => source === reference);
  return stored && record.entries.find(({ card, type, id }) => card === stored.card && id === stored.entry && reference.startsWith(`${type}/`));
}

/** @type {(record: PatientRecord, row: Json) => Decision[]} */
const decisionsOf = (record, row) => many(row.decisions).map((each) => ({
  ...settlement(each),
  ...row.charge === undefined && { charge: undefined },
  lines: many(each.lines).map((line) => ({ ...settlement(line), sequence: Number(line.sequence) })),
  paysPatient: each.paysPatient,
  entry: entryOf(record, row, each.response),
}));

/** @type {(record: PatientRecord, row: Json) => Entry | undefined} */
const claimOf = (record, row) => record.entries.find(({ card, type, id }) => card === row.card && type === 'Claim' && id === row.entry);

/**
 * Returns whether the claim of one row names the claim of another as its predecessor, by id or by number.
 *
 * @type {(record: PatientRecord, later: Json, earlier: Json) => boolean}
 */
function replaces(record, later, earlier) {
  const numbers = many(claimOf(record, earlier)?.resource.identifier).map(({ value }) => value);
  return many(claimOf(record, later)?.resource.related)
    .filter(({ relationship }) => many(relationship?.coding).some(({ code }) => code === 'prior'))
    .some(({ claim: { reference, identifier } = {} }) => (reference
      ? [`Claim/${earlier.entry}`, `urn:uuid:${earlier.entry}`, earlier.claim].some((name) => reference.endsWith(name))
      : numbers.includes(identifier?.value)));
}

/**
 * Returns the payments that must be reversed before the payer pays a corrected claim. Only the payer's own system can
 * reverse an explanation of benefit.
 *
 * @type {(record: PatientRecord, rows: Json[], row: Json) => ClaimTask['replacedPayments']}
 */
function replacedPayments(record, rows, row) {
  // The loop also visits the rows that it adds.
  const lineage = new Set([row]);
  for (const later of lineage) {
    rows.filter((each) => ['replaced', 'voided'].includes(each.state) && replaces(record, later, each)).forEach((each) => lineage.add(each));
  }
  const payerId = (/** @type {Json} */ each) => claimOf(record, each)?.resource.insurer?.identifier?.value;
  const hasSamePayer = (/** @type {Json} */ each) => (payerId(each) && payerId(row) ? payerId(each) === payerId(row) : each.payer === row.payer);
  return [...lineage].slice(1).filter(hasSamePayer).flatMap((earlier) => decisionsOf(record, earlier)
    .filter(({ paid, paysPatient, entry }) => paid > 0n && entry?.type === 'ClaimResponse' && (paysPatient || toCents(earlier.payerBalance) < 0n))
    .map((decision) => ({ ...decision, request: earlier.card === row.card ? `Claim/${earlier.entry}` : earlier.claim })));
}

/**
 * Returns the items with their open charges, or one line for the whole amount if the items do not add up to it.
 *
 * @type {(claim: Json, charge: bigint | undefined, decided: Decision[]) => Line[]}
 */
function openLines(claim, charge, decided) {
  if (charge === undefined) return [{}];
  const open = charge - sumCents(decided.map((each) => each.charge ?? 0n));
  const items = many(claim.item);
  const isItemized = items.every((item) => Number.isInteger(item.sequence) && typeof item.net?.value === 'number' && item.net.value >= 0)
    && new Set(items.map((item) => item.sequence)).size === items.length;
  const left = new Map(isItemized ? items.map((item) => [item.sequence, { item, charge: toCents(item.net.value) }]) : []);
  for (const { sequence, charge: part = 0n } of decided.flatMap((each) => each.lines)) {
    const line = left.get(sequence);
    if (line) line.charge -= part;
    if (line && line.charge <= 0n) left.delete(sequence);
  }
  const lines = [...left.values()];
  return lines.length > 0 && sumCents(lines.map((line) => line.charge)) === open ? lines : [{ charge: open }];
}

/** @type {(record: PatientRecord, claim: Entry, row: Json) => ClaimTask['status']} */
function statusOf(record, claim, row) {
  if (row.state === 'voided' || row.state === 'replaced') return row.state;
  /** @type {Entry[]} */
  const unconfirmed = record.unconfirmed;
  if (unconfirmed.some((each) => each.type === 'ClaimResponse' && record.target(each, each.resource.request) === claim)) return 'pending';
  if (toCents(row.charge ?? 0) < 0n) return 'credit';
  if (row.state === 'submitted' || row.state === 'reversed') return 'new';
  if (many(row.appeals).some((appeal) => appeal.pending)) return row.decisions.length > 0 ? 'appealed' : 'new';
  return toCents(row.undecidedRest) > 0n ? 'rest' : 'decided';
}

/**
 * @param {PatientRecord} record
 * @param {Json[]} accounts the response of `GET /v1/cards/{card}/accounts`, with its numbers as strings
 * @param {string} card
 * @param {string} id the id of the Claim on its card
 * @returns {ClaimTask | undefined} undefined if the organization cannot read such a claim
 */
export function claimTask(record, accounts, card, id) {
  const isWanted = (/** @type {Json} */ row) => row.card === card && row.entry === id;
  const account = accounts.find((each) => each.claims.some(isWanted));
  const claim = claimOf(record, { card, entry: id });
  if (!account || !claim) return undefined;
  const row = account.claims.find(isWanted);
  const charge = row.charge === undefined ? undefined : toCents(row.charge);
  const decisions = decisionsOf(record, row);
  const status = statusOf(record, claim, row);
  const lines = openLines(claim.resource, charge, status === 'rest' ? decisions : []);
  return {
    status, claim, currency: row.currency, charge, lines, decisions,
    replacedPayments: replacedPayments(record, account.claims, row), appeals: row.appeals, approvals: many(row.approvals), flags: many(row.flags), isIncomplete: account.incomplete,
  };
}

/**
 * Returns the task of replacing the payer's own decisions without an appeal, or undefined if they cannot be replaced.
 * Only the payer's own system can reverse an explanation of benefit.
 *
 * @type {(task: ClaimTask, payer: string) => ClaimTask | undefined}
 */
export function correctionOf(task, payer) {
  const isOwn = task.decisions.length > 0 && task.decisions.every(({ entry }) => entry?.type === 'ClaimResponse' && entry.author === payer);
  return isOwn && ['decided', 'rest'].includes(task.status) ? { ...task, status: 'correction', lines: openLines(task.claim.resource, task.charge, []) } : undefined;
}

/** Returns the valid decisions that the next decision replaces. @type {(task: ClaimTask) => Decision[]} */
export const replacedDecisions = ({ status, decisions }) => (['appealed', 'correction'].includes(status) ? decisions : []);

/**
 * Returns the decisions that the next decision reverses: the payments for replaced claims, and the replaced decisions.
 *
 * @type {(task: ClaimTask) => (Decision & {request?: string})[]}
 */
export const decisionsToReverse = (task) => [...task.replacedPayments, ...replacedDecisions(task)];

/**
 * Returns what has happened to a claim since the user opened it, or undefined if the user's decision still applies.
 *
 * @type {(shown: ClaimTask, current: ClaimTask | undefined) => 'decided' | 'pending' | 'voided' | 'replaced' | 'changed' | undefined}
 */
export function conflictOf(shown, current) {
  if (!current) return 'changed';
  if (current.status === 'voided' || current.status === 'replaced' || current.status === 'pending') return current.status;
  const versions = (/** @type {ClaimTask} */ task) => task.decisions.map((each) => each.entry?.version).join();
  if ((current.status === 'decided' && shown.status !== 'decided') || versions(current) !== versions(shown)) return 'decided';
  const state = (/** @type {ClaimTask} */ task) => [task.status, task.claim.version, JSON.stringify(task.approvals), ...task.replacedPayments.map((each) => each.entry?.version)].join();
  return state(current) === state(shown) ? undefined : 'changed';
}
