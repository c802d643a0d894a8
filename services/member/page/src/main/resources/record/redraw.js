// Replaces the content of an element without losing the user's place in it.

const FOCUSABLE = 'a[href], button, input, select, textarea, summary, [tabindex]';
const FILTER_FIELDS = '.filter input';

/** Counts in parentheses change when entries arrive. */
const label = (/** @type {Element | null | undefined} */ element) => element?.textContent?.replace(/\s*\(\d+\)/g, '').slice(0, 200) ?? '';

/**
 * Describes an element in a way that also fits its counterpart after a redraw.
 *
 * @param {Element} element
 */
function signature(element) {
  const name = element.getAttribute('data-key') ?? (element.matches('.more') ? '' : label(element.matches('details') ? element.firstElementChild : element));
  return [element.tagName, label(element.closest('section')?.querySelector('h1, h2')), name].join('|');
}

/**
 * Returns a function that finds the counterpart of an element after the root's content has been replaced.
 *
 * @param {Element} root
 * @param {Element} element
 * @param {string} selector matches the element and others of its kind
 * @returns {() => HTMLElement | undefined}
 */
export function locator(root, element, selector = FOCUSABLE) {
  const wanted = signature(element);
  const alike = () => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]).filter((each) => signature(each) === wanted);
  const index = alike().indexOf(/** @type {HTMLElement} */ (element));
  return () => alike()[index];
}

/**
 * Returns a function that sets the filters of the new content as they are now. A list may arrive after the redraw, so the
 * function can be called again.
 *
 * @type {(root: HTMLElement) => () => void}
 */
function saveFilters(root) {
  let pending = /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll(FILTER_FIELDS)]).filter((field) => (field.type === 'checkbox' ? field.checked : field.value))
    .map((field) => ({ field, find: locator(root, field, FILTER_FIELDS) }));
  return () => {
    pending = pending.filter(({ field, find }) => {
      const counterpart = /** @type {HTMLInputElement | undefined} */ (find());
      if (!counterpart) return true;
      Object.assign(counterpart, { value: field.value, checked: field.checked });
      if (field.selectionStart !== null) counterpart.setSelectionRange(field.selectionStart, field.selectionEnd);
      counterpart.dispatchEvent(new Event('input', { bubbles: true }));
      return false;
    });
  };
}

/**
 * Replaces the children of an element, and restores the filters, the expanded lists, the disclosures, the focus and the
 * scroll position. A control whose text changes between redraws needs a `data-key` attribute to keep the focus.
 *
 * @param {HTMLElement} root
 * @param {Node[]} nodes
 */
export function replaceKeepingState(root, nodes) {
  const { scrollX, scrollY } = window;
  const lists = [...root.querySelectorAll('.more[data-pages]')].map((each) => ({ find: locator(root, each, '.more'), pages: Number(each.getAttribute('data-pages')) }));
  const disclosures = [...root.querySelectorAll('details')].map((each) => ({ find: locator(root, each, 'details'), isOpen: each.open }));
  const active = document.activeElement;
  const focused = active && active !== root && root.contains(active) ? locator(root, active) : undefined;
  const restoreFilters = saveFilters(root);
  root.replaceChildren(...nodes);
  restoreFilters();
  nodes.filter((node) => node instanceof Element && node.querySelector('.loading')).forEach((node) => node.addEventListener('loaded', restoreFilters));
  for (const { find, pages } of lists) {
    for (let page = 1; page < pages; page += 1) find()?.dispatchEvent(new Event('expand'));
  }
  disclosures.forEach(({ find, isOpen }) => find()?.toggleAttribute('open', isOpen));
  if (focused) (focused() ?? root).focus({ preventScroll: true });
  scrollTo(scrollX, scrollY);
}
