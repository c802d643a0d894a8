// Whether an amendment may follow a version of the consortium: docs/proof/reference.md, "Verifying an amendment".
import { canonical, digest, isAscending, isSigned, statement } from './hashes.js';

const USES = ['approval', 'seal', 'recovery', 'wrapping'];

const same = (one, other) => canonical(one ?? null) === canonical(other ?? null);
const unsigned = ({ signatures, ...rest }) => rest;

/** What names an amendment, whoever has signed it. */
export const fingerprintOf = (amendment) => digest('amendment', unsigned(amendment));

/** Whether a document's fields match its `v`. Format 2 has partners, who are other members. Format 3 has the founders' protocol features, and format 4 a sharing term. */
export function isDocument({ v, version, organizations, partners, forms, profiles, sharing }) {
  if (v !== Math.max(1, partners === undefined ? 0 : 2, forms === undefined ? 0 : 3, sharing === undefined ? 0 : 4)) return false;
  if (![undefined, 'treatment', 'consent'].includes(sharing)) return false;
  if (forms !== undefined && !(version[1] === 1 && Array.isArray(forms) && forms.length > 0 && isAscending(forms))) return false;
  if (profiles !== undefined && (forms === undefined || Object.keys(profiles ?? {}).length === 0)) return false;
  if (partners === undefined) return true;
  const members = new Set(organizations.map((each) => each.id));
  const fits = ([id, others]) => isAscending(others) && others.length > 0 && !others.includes(id) && [id, ...others].every((each) => members.has(each));
  const lists = Object.entries(partners ?? {});
  return lists.length > 0 && lists.every(fits);
}

const hasNewKeys = (before, member) => !same(before.members.get(member.id)?.keys, member.keys);

function follows(before, { document, ledger, forms }) {
  const old = before.document;
  return same(document.version, [old.version[0], old.version[1] + 1]) && document.previous === digest('consortium', old)
    && document.lanes === old.lanes && document.ledger === old.ledger && !ledger === !before.ledger
    && (ledger?.chain === before.ledger?.chain || before.forms.includes('relocation'))
    && (document.sharing === undefined || before.forms.includes('admission'))
    && before.forms.every((form) => forms.includes(form));
}

/** The first amendment of a consortium without protocol features may only remove members, and then adapt the terms. */
function changesNothing(before, { document, ledger }) {
  const old = before.document;
  return document.organizations.every((each) => same(before.members.get(each.id), each)) && same(ledger, before.ledger)
    && (document.organizations.length < old.organizations.length || ['sections', 'seal', 'partners'].every((terms) => same(document[terms], old[terms])));
}

/** No id and no key comes back. */
function isFresh(before, { id, keys }) {
  const ever = before.all.flatMap((each) => each.document.organizations);
  const was = before.members.get(id);
  return (was !== undefined || !ever.some((each) => each.id === id))
    && USES.every((use) => was?.keys[use] === keys[use] || !ever.some((each) => Object.values(each.keys).includes(keys[use])));
}

/** Those of these organizations that signed with the recovery key that they have there. */
async function signers(organizations, amendment) {
  const signed = statement('amendment', unsigned(amendment));
  const found = new Set();
  for (const [id, signature] of amendment.signatures) {
    const member = organizations.find((each) => each.id === id);
    if (member && await isSigned(member.keys.recovery, signature, signed)) found.add(id);
  }
  return [...found];
}

async function isAgreed(before, amendment) {
  const { organizations } = amendment.document;
  const agreeing = await signers(before.document.organizations, amendment);
  const accepting = await signers(organizations, amendment);
  const allOthers = agreeing.length === before.members.size - 1;
  const isContent = (member) => (hasNewKeys(before, member)
    ? accepting.includes(member.id) && (!before.members.has(member.id) || agreeing.includes(member.id) || allOthers)
    : !before.usesOriginalProtocol || agreeing.includes(member.id));
  return organizations.every(isContent) && before.maySeal(agreeing) && 2 * agreeing.length > before.members.size;
}

/**
 * Whether the format version of an amendment matches its fields. Version 2 hides withheld entries, and version 3 moves Kafka. The protocol feature for each must be enabled already.
 *
 * @type {(before: {forms: string[]}, amendment: {v: number, withheld?: string, kafka?: object}) => boolean}
 */
const hasValidFormat = (before, { v, withheld, kafka }) => v === Math.max(1, withheld === undefined ? 0 : 2, kafka === undefined ? 0 : 3)
  && (withheld === undefined || (withheld === 'hidden' && before.forms.includes('restrictions')))
  && (kafka === undefined || before.forms.includes('relocation'));

/** Whether an amendment has a form that may follow an agreement, and enough signatures. */
export async function counts(before, amendment) {
  const { organizations } = amendment.document;
  return hasValidFormat(before, amendment) && isDocument(amendment.document) && follows(before, amendment) && (!before.usesOriginalProtocol || changesNothing(before, amendment))
    && organizations.every((member) => isFresh(before, member))
    && amendment.contacts.every(([id]) => organizations.some((member) => member.id === id && hasNewKeys(before, member)))
    && isAgreed(before, amendment);
}
