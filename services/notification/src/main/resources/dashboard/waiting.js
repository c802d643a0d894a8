// What only the reader's own service knows: which changes wait for whom, and when its certificates end.

import { el, fullTime, number } from './elements.js';

/** A certificate that ends sooner is marked, as `countersign status` marks it. */
const SOON_MILLIS = 30 * 24 * 3_600_000;
const USES = { http: 'HTTPS', kafka: 'Kafka' };

const line = (words) => el('span', { class: 'heard' }, words);

function changes({ section, awaiting, changes: count, since }, consortium) {
  const whom = awaiting.map((id) => consortium.name(id)).join(', ') || 'seals';
  return el('li', {}, el('strong', {}, `${number(count)} change${count === 1 ? '' : 's'} waiting for ${whom}`),
    el('span', { class: 'quiet' }, section), line(`oldest submitted ${fullTime(since)}`));
}

function certificate({ use, subject, ends }) {
  const left = ends - Date.now();
  return el('li', { 'data-soon': String(left < SOON_MILLIS) }, el('strong', {}, subject),
    el('span', { class: 'quiet' }, USES[use] ?? use), line(`${left > 0 ? 'expires' : 'expired'} ${fullTime(ends)}`));
}

/** Headings and lists. @param status of the reader's service, or null if it gave none */
export function waiting(status, consortium) {
  const title = el('h2', {}, 'Pending changes');
  const own = consortium.name(consortium.caller);
  if (!status) return [title, el('p', { class: 'quiet' }, `The service of ${own} is not responding, or has rejected your token.`)];
  const list = status.waiting.length
    ? el('ul', { class: 'amendments' }, ...status.waiting.map((each) => changes(each, consortium)))
    : el('p', { class: 'quiet' }, `${own} has no pending changes.`);
  const certificates = status.certificates.length
    ? [el('h2', {}, `Certificates of ${own}`), el('ul', { class: 'amendments' }, ...status.certificates.map(certificate))]
    : [];
  return [title, list, ...certificates];
}
