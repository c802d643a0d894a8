// Shows on the page a failure that a form reports after the user has closed its dialog.

import { words } from '../editing/words.js';
import { el } from '../element.js';

/** @type {(box: HTMLDialogElement, subject: string, alerts: Element[]) => HTMLElement} */
function showNotice(box, subject, alerts) {
  const list = document.querySelector('.late-alerts') ?? document.body.appendChild(el('aside', { class: 'late-alerts screen', 'aria-label': words.late.title }));
  const dismiss = () => {
    notice.remove();
    if (!list.hasChildNodes()) list.remove();
  };
  const reopen = () => {
    dismiss();
    document.body.appendChild(box).showModal();
    alerts[0].scrollIntoView({ block: 'nearest' });
  };
  const notice = el('div', { class: 'alarm', role: 'alert' }, el('p', {}, subject), alerts.map((alert) => el('div', {}, [...alert.cloneNode(true).childNodes])),
    el('p', { class: 'buttons' }, el('button', { type: 'button', onclick: reopen }, words.late.reopen), el('button', { type: 'button', onclick: dismiss }, words.late.dismiss)));
  return list.appendChild(notice);
}

/**
 * The notice stays until the user acts on it, also on another page. The form does not open again on its own, because the
 * user may be typing in another patient's record by then.
 *
 * @type {(box: HTMLDialogElement) => void}
 */
export function reportLateAlerts(box) {
  const subject = [box.querySelector('h2'), document.querySelector('main h1')].map((each) => each?.textContent).filter(Boolean).join(' · ');
  /** @type {WeakSet<Element>} */
  const known = new WeakSet();
  const observer = new MutationObserver(() => {
    const alerts = [...box.querySelectorAll('[role=alert]')].filter((each) => !known.has(each));
    alerts.forEach((each) => known.add(each));
    if (!box.open && alerts.length > 0) showNotice(box, subject, alerts);
  });
  box.addEventListener('submit', () => observer.observe(box, { childList: true, subtree: true }), true);
}
