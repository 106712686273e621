/**
 * WebKit keeps IndexedDB in a separate process, which iOS may end while the page is in the background. From then
 * on, every `indexedDB.open` of the page fails with "Connection to Indexed Database server lost".
 */
import { openDatabase } from '../../storage/database';

const reopenAttempts = 5;
const reopenDelayMs = 1_000;
const retryDelayMs = 5_000;

let unusedFrame: HTMLIFrameElement | null = null;

/**
 * Opens a database through a new frame, which WebKit connects to the new storage process. Unlike a reload, this
 * keeps the camera, the sound and the links to other phones.
 */
export function openThroughNewFrame(name: string, version: number): IDBOpenDBRequest {
  unusedFrame?.remove();
  const frame = document.createElement('iframe');
  frame.hidden = true;
  document.body.append(frame);
  const request = frame.contentWindow!.indexedDB.open(name, version);
  // A frame that has a connection must stay in the document, or its requests would never finish.
  unusedFrame = frame;
  request.addEventListener('success', () => {
    if (unusedFrame === frame) unusedFrame = null;
  });
  // WebKit creates `result` in the realm of its getter. With this page's getter, the connection and all that is
  // read through it pass this page's `instanceof` checks.
  return Object.setPrototypeOf(request, IDBOpenDBRequest.prototype) as IDBOpenDBRequest;
}

/**
 * Reopens the database after the browser has closed a working connection. Resolves once it is open again.
 * @param reload The last resort. It cannot loop: a page whose database never opened has no connection to lose.
 */
export async function reopenDatabase(reload: () => void): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await openDatabase();
      return;
    } catch (error) {
      console.warn(error);
    }
    const isOverdue = attempt >= reopenAttempts;
    if (isOverdue && !document.hidden && (await isPageCached())) reload();
    await new Promise((resolve) => self.setTimeout(resolve, isOverdue ? retryDelayMs : reopenDelayMs));
  }
}

/** Without the cached page, a reload while offline would replace the scanner with the browser's error page. */
async function isPageCached(): Promise<boolean> {
  try {
    return (await caches.match('/reader.html')) !== undefined;
  } catch {
    return false;
  }
}
