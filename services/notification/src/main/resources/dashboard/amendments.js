// The version in force, the amendments that could follow it, and who has left.

import { el, fullTime, short } from './elements.js';

const time = (text) => fullTime(Date.parse(text));
const line = (words) => el('span', { class: 'heard' }, words);

function inForce({ version, versionSince, lanes, lanesEntered }) {
  if (version === 1) return el('li', {}, el('strong', {}, 'Version 1'), line('founding version'));
  const behind = [...Array(lanes).keys()].filter((lane) => !lanesEntered.includes(lane));
  return el('li', {}, el('strong', {}, `Version ${version}`), line(`in effect since ${time(versionSince)}`),
    line(behind.length ? `${lanesEntered.length} of ${lanes} lanes use this version; waiting for: ${behind.join(', ')}` : 'all lanes use this version'));
}

function pending(amendment, consortium) {
  const names = (label, ids) => (ids.length ? [line(`${label}: ${ids.map((id) => consortium.name(id)).join(', ')}`)] : []);
  const state = amendment.counts ? 'is agreed, and is waiting for the ledger' : 'is waiting for signatures';
  return el('li', {}, el('strong', {}, `Version ${amendment.version} ${state}`),
    el('code', { class: 'quiet', title: amendment.fingerprint }, short(amendment.fingerprint)),
    ...names('joining', amendment.joining.map((each) => each.id)), ...names('leaving', amendment.leaving.map((each) => each.id)),
    ...names('signed by', amendment.signed), ...names('must still sign', amendment.required),
    ...names('not signed by', amendment.missing.filter((id) => !amendment.required.includes(id))));
}

const former = (member) => el('li', {}, el('strong', {}, member.name), el('span', { class: 'quiet' }, member.roles.join(', ')),
  line(`left in version ${member.leftVersion}, ${time(member.leftAt)}`));

/** Headings and lists. */
export function amendments(consortium) {
  const { tree } = consortium;
  const versions = el('ul', { class: 'amendments' }, inForce(tree), ...tree.pending.map((each) => pending(each, consortium)));
  const left = tree.former.length ? [el('h2', {}, 'Former members'), el('ul', { class: 'amendments' }, ...tree.former.map(former))] : [];
  return [el('h2', {}, 'Consortium'), versions, ...left];
}
