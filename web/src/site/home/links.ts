import { removeDirectionMarks } from '../../shared/text/typed-code';
import { parseReaderPath } from '../../tallying/common/worker-bridge';

/** Matches the path of a meeting's lobby page or of one of its join links. */
const meetingPath = /^\/(meeting\/[^/]+\/?$|bbb\/[^/]+\/meeting\/[^/]+\/join\/)/;

/** Returns the URL to open for a pasted text, or null unless it is a scanner link of this site. */
export function parseScannerLink(pasted: string, origin: string): string | null {
  const url = parseOwnUrl(pasted, origin);
  return url && parseReaderPath(url.pathname) ? url.pathname : null;
}

/** Returns the URL to open for a pasted text, or null unless it is a meeting link of this site. */
export function parseMeetingLink(pasted: string, origin: string): string | null {
  const url = parseOwnUrl(pasted, origin);
  return url && meetingPath.test(url.pathname) ? url.href : null;
}

function parseOwnUrl(text: string, origin: string): URL | null {
  try {
    const url = new URL(removeDirectionMarks(text).trim(), origin);
    return url.origin === origin ? url : null;
  } catch {
    // The text is not a URL.
    return null;
  }
}
