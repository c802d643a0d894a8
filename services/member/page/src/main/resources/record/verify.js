// Checks what a service says of a record against what was signed, without believing the service. It needs no page:
// `ask(path)` gets JSON from the service and fails if there is none.
import { Agreement } from './agreement.js';
import { arrivingChanges, withholdsEntries } from './card-flags.js';
import { charter } from './consortium.js';
import { bytes, canonical, commitment, laneOf, requireEd25519, sha256OfBase64 } from './hashes.js';
import { Lane } from './lane.js';
import { byNumbers, inOrder, isAgreed } from './numbers.js';
import { entryTouches } from './relationship.js';
import { read } from './transaction.js';

const agreed = async (ask) => {
  await requireEd25519();
  return Agreement.of(...await charter(ask));
};

/** What to compare with the page of another organization, or with `countersign verify`: of the founders' document and of each amendment. */
export const fingerprints = async (ask) => (await agreed(ask)).all.map((each) => each.fingerprint);

/** Whatever a service sends that cannot be read proves nothing. */
const or = async (nothing, reading) => {
  try {
    return await reading();
  } catch (unreadable) {
    return nothing;
  }
};

/** Entries by name, if these leaves are what the author signed. */
function entries(leaves, header) {
  const found = new Map();
  if (!leaves.length || commitment(leaves) !== header.commitment) return found;
  const text = ([, value]) => new TextDecoder().decode(bytes(value));
  for (let at = 0; at < leaves.length; at += 7) {
    const isMasked = leaves.slice(at, at + 7).some((leaf) => leaf.length < 2);
    if (!isMasked) found.set(`${text(leaves[at + 1])}/${text(leaves[at + 2])}`, JSON.parse(text(leaves[at])));
  }
  return found;
}

/**
 * Returns how many entries these leaves mask, if they are what the author signed.
 *
 * @type {(leaves: string[][], header: {commitment: string}) => number}
 */
const countMasked = (leaves, header) => (leaves.length && commitment(leaves) === header.commitment
  ? leaves.filter((leaf, at) => at % 7 === 0 && leaves.slice(at, at + 7).some(({ length }) => length < 2)).length
  : 0);

const FAILED = { header: {}, entries: new Map(), author: false, approved: [], enough: false, sealed: [] };

/** Judges each change of a batch once, and only if somebody asks: most are of other cards. */
function judging(batch, agreement) {
  const verdicts = new Map();
  const alone = (id) => verdicts.get(id) ?? verdicts.set(id, or(FAILED, () => agreement.judge(id, batch.get(id)))).get(id);
  return async (id) => {
    const group = await Promise.all(batch.get(id).together.map(alone));
    const verdict = await alone(id);
    const others = group.filter((each) => each !== verdict);
    return { ...verdict, enough: verdict.enough && group.length > 0 && others.every((each) => each.author && each.enough) };
  };
}

/**
 * Marks each change as unapproved that replaces an item of another relationship, together with the rest of its group.
 * Only the bases among these changes can be checked.
 *
 * @type {(changes: Map<string, any>) => Map<string, any>}
 */
function withOwnersChecked(changes) {
  const headerOf = (/** @type {string} */ id) => (changes.get(id)?.agreement ? changes.get(id).header : undefined);
  const ownsBases = (/** @type {string} */ id) => !changes.get(id)?.enough || changes.get(id).agreement.relationships.ownsBases(headerOf(id), headerOf);
  return new Map([...changes].map(([id, change]) => [id, { ...change, enough: change.enough && change.together.every(ownsBases) }]));
}

/** The changes of a proof by their ids, each with what is proven of it by the version that its batch names. */
async function proven(card, proof, latest) {
  const transactions = new Map();
  for (const each of proof.transactions) {
    transactions.set(each.id, await or(undefined, async () => {
      const agreement = latest.at(each.metadata.consortium);
      if (each.metadata.amendment) return undefined;
      const batch = await read(each, agreement);
      return { agreement, ...batch, judge: judging(batch.changes, agreement) };
    }));
  }
  const changes = new Map();
  for (const { change: id, transaction, leaves, maskedLeaves } of proof.changes) {
    changes.set(id, await or(FAILED, async () => {
      const { agreement, lane, sealed, changes: batch, judge } = transactions.get(transaction);
      const { header, place, number, together } = batch.get(id);
      if (header.card !== card || lane !== laneOf(card, agreement.lanes.length)) return FAILED;
      if (agreement.forms.includes('numbers') !== (number !== undefined)) return FAILED;
      const masked = countMasked(maskedLeaves ?? [], header);
      return { header, agreement, place, number, together, sealed, masked, entries: entries(maskedLeaves ?? leaves, header), ...await judge(id) };
    }));
  }
  return withOwnersChecked(changes);
}

/**
 * Whether base64 `data` has the digest in a signed file reference (docs/reference/protocol.md, "Attachments").
 *
 * @type {(data: string, reference: any) => boolean}
 */
function isReferencedFile(data, reference) {
  try {
    const [{ url, valueString }] = reference.extension;
    return url === 'https://countersign.health/attachment' && valueString.split(' ')[1] === sha256OfBase64(data);
  } catch {
    return false;
  }
}

/**
 * Undoes what the service does to a large attachment: removes `data` that matches the signed file reference.
 *
 * @type {(shown: any, signed: any) => any}
 */
function withoutRestoredData(shown, signed) {
  if (!(shown instanceof Object && signed instanceof Object)) return shown;
  if (Array.isArray(shown)) return shown.map((item, index) => withoutRestoredData(item, signed[index]));
  const isRestored = '_data' in signed && !('data' in signed) && isReferencedFile(shown.data, signed._data);
  const fields = Object.entries(shown).filter(([name]) => !(isRestored && name === 'data'));
  return Object.fromEntries(fields.map(([name, value]) => [name, withoutRestoredData(value, signed[name])]));
}

function steps(entry, { header, entries: signed, author, approved, enough, sealed }) {
  const content = signed.get(`${entry.type}/${entry.id}`);
  return [
    { step: 'content', ok: content !== undefined && canonical(content) === canonical(withoutRestoredData(entry.resource, content)), who: [] },
    { step: 'author', ok: author && header.author === entry.author, who: author ? [header.author] : [] },
    { step: 'approved', ok: enough, who: approved },
    { step: 'sealed', ok: sealed.length > 0, who: sealed },
  ];
}

/**
 * Checks one entry as `/v1/cards/{card}` has it.
 *
 * @return the steps of the check, each with whether it holds and whose signatures are valid: `content` is what the author
 *     signed, the `author` is who it says, enough have `approved` it, and enough `sealed` its transaction
 */
export async function verify(card, entry, ask) {
  const agreement = await agreed(ask);
  const changes = await proven(card, await ask(`/v1/cards/${card}/changes/${entry.version}/proof`), agreement);
  return steps(entry, changes.get(entry.version) ?? FAILED);
}

/**
 * Returns what the ledger proves about some changes of a card, by their ids. The caller need not be able to read them.
 *
 * @type {(card: string, ids: string[], ask: (path: string) => Promise<any>) => Promise<Map<string, any>>}
 */
export async function verifyChanges(card, ids, ask) {
  const agreement = await agreed(ask);
  const all = new Map();
  for (const id of new Set(ids)) all.set(id, (await proven(card, await ask(`/v1/cards/${card}/changes/${id}/proof`), agreement)).get(id) ?? FAILED);
  return all;
}

/** All changes of a card by their ids, each with what is proven of it; with one request if it is no very long record. */
async function record(card, ask, agreement, tell) {
  const all = new Map();
  for (let next = `/v1/cards/${card}/proof`; next;) {
    const proof = await ask(next);
    (await proven(card, proof, agreement)).forEach((change, id) => all.set(id, change));
    tell(all);
    next = proof.next;
  }
  // A base can be on another page of the proof.
  return withOwnersChecked(all);
}

/** The evidence of a prior authorization exists only in its change, so a card does not list it. */
const EVIDENCE = /^CoverageEligibilityRequest\/pas-evidence-[0-9a-f]{32}$/;

const shownIn = ({ sections }) => new Map(Object.values(sections).flatMap((section) => section.entries).map((entry) => [`${entry.type}/${entry.id}`, entry]));

/**
 * Whether a handover shares an earlier change with a party: docs/reference/protocol.md, "Handovers".
 *
 * @type {(organization: string, grant: {header: any, agreement: any}, earlier: {header: any, agreement: any}) => boolean}
 */
function sharesHistory(organization, { header: { handover, parties, consortium }, agreement }, earlier) {
  const { section } = earlier.header;
  if (!handover?.parties.includes(organization)) return false;
  if (['identity', 'consent'].includes(section)) return true;
  if (!handover.history || !agreement.at(consortium).document.sharing) return handover.history;
  const added = handover.parties.filter((/** @type {string} */ party) => !agreement.names(parties, party));
  return (!added.length || added.includes(organization))
    && (section === 'medical' || earlier.agreement.at(earlier.header.consortium).forms.includes('relationships'));
}

/**
 * Whether an organization was given the content of a change: it was a party and read the section then, or a handover
 * or a consent since has given it the history.
 *
 * @param since the changes that hand the card over or name readers, from this change on
 */
function isOwed(organization, change, since) {
  const { header, agreement } = change;
  return (agreement.reads(organization, header.section) && agreement.names(header.parties, organization))
    || since.some((later) => later.header.readers?.includes(organization) || sharesHistory(organization, later, change));
}

/** Tells by its header whether a change of a card is erased by one of these, in their order: docs/reference/protocol.md, "Erasures". */
function erasedBy(changes) {
  const erasures = changes.filter(([, { header }]) => header.erasure);
  const isWhole = erasures.some(([, { header }]) => header.erasure.card);
  const latest = new Map(erasures.map(([change, { header }]) => [header.section, change]));
  return ({ section, requires }) => isWhole || (latest.has(section) && !requires.includes(latest.get(section)));
}

/** Holds what a service says is erased, and what it shows, against the erasures that all holders signed. */
function erasures(shown, changes) {
  const agreedOn = [...changes].filter(([, each]) => isAgreed(each)).sort(inOrder);
  const signed = new Map(agreedOn.filter(([, { header }]) => header.erasure));
  const isSigned = ({ change, section }) => signed.has(change) && (signed.get(change).header.erasure.card || signed.get(change).header.section === section);
  const isErased = erasedBy(agreedOn);
  return {
    signed: signed.size,
    invented: (shown.flags ?? []).filter((flag) => flag.code === 'erased' && !isSigned(flag)).map((flag) => flag.section),
    kept: [...shownIn(shown).values()].filter((entry) => changes.get(entry.version)?.agreement && isErased(changes.get(entry.version).header)),
  };
}

/**
 * Whether the patient currently excludes an organization from a card, or has opted out of sharing it.
 *
 * @type {(organization: string, headers: {touches: string[][], restrictions?: any[]}[]) => boolean}
 */
function isExcluded(organization, headers) {
  const current = new Map();
  for (const { touches, restrictions = [] } of headers) {
    touches.forEach(([key]) => current.delete(key));
    restrictions.forEach((restriction) => current.set(restriction.touch, restriction));
  }
  const now = Date.now();
  return [...current.values()].some(({ excluded, from, until }) => from <= now && now < until && (!excluded.length || excluded.includes(organization)));
}

/**
 * Whether the service reports that its emergency access or its admission has ended. The ledger cannot confirm this, except that the
 * organization must not be a party.
 *
 * @type {(shown: {organization: string, flags?: {code: string}[]}, last: any) => boolean}
 */
const hasAccessEnded = ({ organization, flags = [] }, last) => flags.some(({ code }) => ['emergency-ended', 'admission-revoked'].includes(code))
  && last !== undefined && !last.agreement.names(last.header.handover?.parties ?? last.header.parties, organization);

/** @type {(values: (string | null)[]) => Map<string | null, number>} */
const occurrences = (values) => values.reduce((counts, value) => counts.set(value, (counts.get(value) ?? 0) + 1), new Map());

/**
 * The latest changes of each entry of a card that should be shown, and those that the service should open and does not.
 * A service may withhold a restricted change even from some users of its audience, such as guardians. The service of a
 * locked card withholds the changes of all other authors. In a partial view, the service may withhold any change.
 * An organization that got the card later masks earlier versions of restricted entries and of Locations, but no others.
 * A change that the service reports as still arriving is not expected yet.
 * `replaced` counts, for each change, the keys whose current version is withheld or arriving.
 */
function expected(shown, standing, opened, agreement, isPartial = false) {
  const { card, sections, organization } = shown;
  const changes = [...standing].filter(([, { header }]) => header.card === card);
  const opening = changes.flatMap(([, each], at) => (each.header.handover || each.header.readers?.includes(organization) ? [{ ...each, at }] : []));
  const isErased = erasedBy(changes);
  const isLocked = isExcluded(organization, changes.map(([, { header }]) => header)) || hasAccessEnded(shown, changes.at(-1)?.[1]);
  const latest = new Map();
  const lastOpened = new Map();
  const arriving = arrivingChanges(shown);
  const withhold = (touches) => touches.forEach(([key, base]) => lastOpened.set(key, lastOpened.get(key) ?? base));
  const lastWrites = (counts) => new Map(changes.flatMap(([, { header }], at) => (counts(header) ? header.touches.map(([key]) => [key, at]) : [])));
  const hasRestricted = changes.some(([, { header }]) => header.audience && header.section === 'medical');
  const maskableUntil = lastWrites(({ audience, section }) => audience || (hasRestricted && section === 'identity'));
  let closed = 0;
  changes.forEach(([change, each], at) => {
    const { section, author, audience } = each.header;
    const touches = entryTouches(each.header);
    if (!sections[section].readable || each.header.erasure || isErased(each.header)) return;
    if (arriving.has(change)) return withhold(touches);
    const names = [...opened.get(change)?.entries.keys() ?? []];
    names.filter((entry) => !EVIDENCE.test(entry)).forEach((entry) => latest.set(entry, { change, section, author, entry }));
    const masked = opened.get(change)?.masked ?? 0;
    const isRedacted = masked > 0 && masked <= touches.filter(([key]) => maskableUntil.get(key) > at).length;
    if (isRedacted && !names.length) return;
    if (names.length && masked > 0 && !isRedacted && !isPartial && !isLocked) latest.set(change, { change, section, author });
    if (names.length) touches.forEach(([key]) => lastOpened.delete(key));
    else if (audience || isPartial || (isLocked && author !== organization)) {
      withhold(touches);
      if (!audience || agreement.amendment?.withheld !== 'hidden') closed++;
    } else if (isOwed(organization, each, opening.filter((later) => later.at >= at))) latest.set(change, { change, section, author });
    else closed++;
  });
  return { standing, latest, closed, replaced: occurrences([...lastOpened.values()]) };
}

/**
 * Returns the expected entries that a card does not show. A header does not reveal which entries of an earlier change it
 * replaces. A change may therefore lack as many entries as withheld changes have replaced.
 */
function absentFrom(shown, { latest, replaced }) {
  const entries = shownIn(shown);
  const absent = [...latest.values()].filter((each) => entries.get(each.entry)?.version !== each.change);
  const counts = occurrences(absent.map(({ change }) => change));
  return absent.filter(({ change, entry }) => !entry || counts.get(change) > (replaced.get(change) ?? 0));
}

/**
 * Tells the entries that the service hides from those that are only newer than `shown`. A card and its proof are read at
 * different times, between which content can arrive and a lock can begin or end. An entry is therefore hidden only if
 * a second read of the card lacks it too, although the proofs from before and after that read both demand it.
 */
async function lacking(shown, due, ask, agreement, isPartial = false) {
  const missing = absentFrom(shown, due);
  if (!missing.length) return { hidden: [], newer: [] };
  const now = await ask(`/v1/cards/${shown.card}`);
  const changes = await record(shown.card, ask, agreement, () => {});
  const later = [...changes].filter(([change, each]) => isAgreed(each) && !due.standing.has(change)).sort(inOrder);
  const nameOf = ({ change, entry }) => `${change} ${entry}`;
  const dueNow = expected({ ...shown, flags: now.flags }, new Map([...due.standing, ...later]), changes, agreement, isPartial || withholdsEntries(now));
  const still = new Set(absentFrom(now, dueNow).map(nameOf));
  return { hidden: missing.filter((each) => still.has(nameOf(each))), newer: missing.filter((each) => !still.has(nameOf(each))) };
}

/**
 * Checks many entries of a card as `verify` does, and by the numbers of its changes that it lacks nothing. That the
 * newest changes are withheld, numbers cannot show: so compare `head` with that of another organization.
 *
 * @param shown what `/v1/cards/{card}` answered
 * @param progress is told how many entries are checked
 * @param isPartial whether the user may see only some entries, like a guardian or a user with limited scopes. A change
 *     that the service does not open then counts as not shared, so the result cannot prove that nothing is missing.
 * @return `checked`: `{entry, steps}` for each, in their order; `missing`: what `complete` gives, with `gaps`, how many
 *     changes the service withholds altogether, and with the last change as `head`; nothing if numbers cannot tell;
 *     `erased`: how many erasures are `signed`, the sections whose erasure is `invented`, and erased entries that are `kept`
 */
export async function verifyAll(shown, all, ask, progress = () => {}, isPartial = false) {
  const agreement = await agreed(ask);
  const changes = await record(shown.card, ask, agreement, (some) => progress(all.filter((entry) => some.has(entry.version)).length));
  const checked = all.map((entry) => ({ entry, steps: steps(entry, changes.get(entry.version) ?? FAILED) }));
  const erased = erasures(shown, changes);
  const numbered = byNumbers(changes);
  if (!numbered) return { checked, erased };
  const { standing, gaps, head } = numbered;
  const due = expected(shown, standing, changes, agreement, isPartial);
  return { checked, erased, missing: { ...await lacking(shown, due, ask, agreement, isPartial), closed: due.closed, gaps, wrong: [], faults: [], head } };
}

/**
 * Checks that a card lacks nothing by the whole lane of the ledger, which may be long. It fails if the service leaves out
 * a transaction, unless that is the last: so compare `head` with that of another organization.
 *
 * @param shown what `/v1/cards/{card}` answered
 * @param progress is told how many transactions are read
 * @return lists of changes `{change, section, author, entry}`, without `entry` if the service does not open it: `hidden`,
 *     of which an entry should be shown, and `newer`, which came after `shown`; `closed`: how many were never meant for
 *     this organization; `wrong`: entries that are shown and never counted; `faults`: what is on this lane and counts for
 *     nothing; `head`: the last transaction
 */
export async function complete(shown, ask, progress = () => {}) {
  const agreement = await agreed(ask);
  const { card } = shown;
  const lane = new Lane(agreement, laneOf(card, agreement.lanes.length));
  for (let next = `/v1/cards/${card}/lane`; next;) {
    const part = await ask(next);
    for (const transaction of part.transactions) await lane.take(transaction);
    progress(lane.length);
    next = part.next;
  }
  const due = expected(shown, lane.standing, await record(card, ask, agreement, () => {}), agreement);
  return {
    ...await lacking(shown, due, ask, agreement),
    closed: due.closed,
    wrong: [...shownIn(shown)].filter(([name, entry]) => !lane.standing.has(entry.version) || !due.latest.has(name)).map(([, entry]) => entry),
    faults: lane.faults,
    head: lane.head,
  };
}
