// Reads and writes the segments of an X12 interchange. A segment is a list of its tag and its elements.

/** @typedef {string[]} Segment */
/** @typedef {{element: string, component: string, terminator: string}} Delimiters */

/** @type {(segment: Segment, tag: string, qualifier?: string) => boolean} */
export const is = (segment, tag, qualifier) => segment[0] === tag && (qualifier === undefined || segment[1] === qualifier);

/** Returns the position of the first segment with one of the tags, or the length. @type {(segments: Segment[], ...tags: string[]) => number} */
export function positionOf(segments, ...tags) {
  const position = segments.findIndex(([tag]) => tags.includes(tag));
  return position < 0 ? segments.length : position;
}

/** Starts a loop at each segment with the tag, and omits the segments before the first. @type {(segments: Segment[], tag: string) => Segment[][]} */
export function splitLoops(segments, tag) {
  /** @type {Segment[][]} */
  const loops = [];
  for (const segment of segments) {
    if (is(segment, tag)) loops.push([]);
    loops.at(-1)?.push(segment);
  }
  return loops;
}

/** Returns a copy with other values at some positions. @type {(parts: string[], values: Record<number, string | undefined>) => string[]} */
export const withValues = (parts, values) => Array.from(Object.assign([...parts], values), (part) => part ?? '');

/** X12 omits trailing separators. @type {(parts: string[], separator: string) => string} */
export const joinParts = (parts, separator) => parts.slice(0, parts.findLastIndex(Boolean) + 1).join(separator);

/**
 * Parses an interchange, or returns undefined if the text is not one. ISA16 is the component separator, and the segment
 * terminator follows it.
 *
 * @type {(text: string) => {delimiters: Delimiters, segments: Segment[]} | undefined}
 */
export function parseInterchange(text) {
  const element = text[3];
  const [component, terminator] = (text.startsWith('ISA') && text.split(element, 17)[16]) || '';
  if (!terminator) return undefined;
  const segments = text.split(terminator).map((segment) => segment.replace(/^[\r\n]+/, '')).filter(Boolean).map((segment) => segment.split(element));
  return { delimiters: { element, component, terminator }, segments };
}

/** X12 cannot escape a delimiter, so one in a value becomes a space. @type {(segments: Segment[], delimiters: Delimiters) => string} */
export const writeInterchange = (segments, { element, terminator }) => segments
  .map((segment) => joinParts(segment.map((value) => value.replaceAll(element, ' ').replaceAll(terminator, ' ')), element))
  .map((segment) => (terminator === '\n' ? `${segment}\n` : `${segment}${terminator}\n`)).join('');
