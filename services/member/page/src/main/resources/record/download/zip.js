// Writes a ZIP archive (APPNOTE 6.3). The browser does the compression and computes the checksums.

/** January 1, 1980, in MS-DOS format. Packs use this fixed date. */
const DATE = 0x21;
const DEFLATED = 8;
const VERSION = 20;
const GZIP_HEADER_BYTES = 10;
const GZIP_TRAILER_BYTES = 8;

/**
 * Encodes 16-bit values in little-endian order.
 *
 * @param {number[]} values
 */
const shorts = (...values) => Uint8Array.from(values.flatMap((value) => [value & 0xff, value >>> 8]));

/** @type {(value: number) => number[]} */
const long = (value) => [value & 0xffff, value >>> 16];

/**
 * Compresses a text. A gzip stream consists of a header, the deflated data, and the CRC-32 and size that ZIP needs too.
 *
 * @param {string} text
 */
async function deflate(text) {
  const gzip = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
  const trailer = new DataView(gzip, gzip.byteLength - GZIP_TRAILER_BYTES);
  return { data: gzip.slice(GZIP_HEADER_BYTES, -GZIP_TRAILER_BYTES), crc: trailer.getUint32(0, true), size: trailer.getUint32(4, true) };
}

/**
 * @param {Map<string, string>} files the text of each file, by its ASCII name. The archive must stay below 4 GiB.
 * @returns {Promise<Blob>}
 */
export async function zip(files) {
  /** @type {Blob[]} */
  const entries = [];
  /** @type {BlobPart[]} */
  const headers = [];
  let offset = 0;
  for (const [name, text] of files) {
    const { data, crc, size } = await deflate(text);
    const fields = [VERSION, 0, DEFLATED, 0, DATE, ...long(crc), ...long(data.byteLength), ...long(size), name.length, 0];
    const entry = new Blob(['PK\x03\x04', shorts(...fields), name, data]);
    headers.push('PK\x01\x02', shorts(VERSION, ...fields, 0, 0, 0, ...long(0), ...long(offset)), name);
    entries.push(entry);
    offset += entry.size;
  }
  const directory = new Blob(headers);
  const end = shorts(0, 0, files.size, files.size, ...long(directory.size), ...long(offset), 0);
  return new Blob([...entries, directory, 'PK\x05\x06', end], { type: 'application/zip' });
}
