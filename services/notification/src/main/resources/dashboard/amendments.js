// The version in force, the amendments that could follow it, and who has left.

import { el, fullTime, short } from './elements.js';

const time = (text) => fullTime(Date.parse(text));
const line = (words) => el('span', { class: 'heard' }, words);

function inForce({ version, versionSince, lanes, lanesEntered }) {
  if (version === 1) return el('li', {}, el('strong', {}, 'Version 1'), line('as founded'));
  const behind = [...Array(lanes).keys()].filter((lane) => !lanesEntered.includes(lane));
  return el('li', {}, el('strong', {}, `Version ${version}`), line(`in force since ${time(versionSince)}`),
    line(behind.length ? `${lanesEntered.length} of ${lanes} lanes have entered it; not yet: ${behind.join(', ')}` : 'all lanes have entered it'));
}

function pending(amendment, consortium) {
  const names = (label, ids) => (ids.length ? [line(`${label}: ${ids.map((id) => consortium.name(id)).join(', ')}`)] : []);
  const state = amendment.counts ? 'agreed, waits for the ledger' : 'waits for signatures';
  return el('li', {}, el('strong', {}, `Version ${amendment.version} ${state}`),
    el('code', { class: 'quiet', title: amendment.fingerprint }, short(amendment.fingerprint)),
    ...names('joins', amendment.joining.map((each) => each.id)), ...names('leaves', amendment.leaving.map((each) => each.id)),
    ...names('signed', amendment.signed), ...names('must still sign', amendment.required),
    ...names('not signed', amendment.missing.filter((id) => !amendment.required.includes(id))));
}

const former = (member) => el('li', {}, el('strong', {}, member.name), el('span', { class: 'quiet' }, member.roles.join(', ')),
  line(`left with version ${member.leftVersion}, ${time(member.leftAt)}`));

/** Headings and lists. */
export function amendments(consortium) {
  const { tree } = consortium;
  const versions = el('ul', { class: 'amendments' }, inForce(tree), ...tree.pending.map((each) => pending(each, consortium)));
  const left = tree.former.length ? [el('h2', {}, 'Former members'), el('ul', { class: 'amendments' }, ...tree.former.map(former))] : [];
  return [el('h2', {}, 'Consortium'), versions, ...left];
}
