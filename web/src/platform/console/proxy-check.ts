// Tests the route from this browser to the API, and shows what is wrong with a reverse proxy on it. The API
// evaluates the observations (api/Platform/Operations/Proxies) and reports an administrator's on the status page.
import { request } from '../../shared/network/http';
import { localData } from '../../shared/browser/site-data';

interface Finding {
  readonly isError: boolean;
  readonly message: string;
  readonly remedy: string;
}

const checkUrl = '/console/proxy-check';
const connectTimeoutMs = 10_000;
const uploadTimeoutMs = 120_000;
/** Just above nginx's default limit, so that the most common mistake is found without a large upload. */
const smallUploadBytes = 2 << 20;
const uploadIntervalMs = 24 * 60 * 60 * 1000;
const uploadTimeKey = 'actors-proxy-upload-tested';

/** Runs the check. Without a sign of a proxy, it opens no extra WebSocket and uploads nothing. */
export async function checkProxy(): Promise<void> {
  const notice = document.getElementById('proxy-notice');
  if (!notice) return;
  const { proxied, origin, uploadBytes } = notice.dataset;
  const isStatusPage = location.pathname === '/console/status';
  const hasStarted = await waitForBlazor();
  const mayBeProxied = !hasStarted || proxied === 'true' || origin !== location.origin;
  const [isConsoleSocketBlocked, isHubSocketBlocked] = await Promise.all([
    !hasStarted && isSocketBlocked('/_blazor'),
    mayBeProxied && isSocketBlocked('/hubs/proxy-check'),
  ]);

  const report = async (refusedUploadBytes: number | null): Promise<void> => {
    // The time lets the API notice that its own clock is wrong.
    const now = Math.floor(Date.now() / 1000);
    const body = {
      origin: location.origin,
      isConsoleSocketBlocked,
      isHubSocketBlocked,
      refusedUploadBytes,
      now,
    };
    const result = await request<Finding[]>(`${checkUrl}?language=${notice.lang}`, { body });
    if (result.kind === 'ok') showFindings(notice, result.value, isConsoleSocketBlocked);
  };

  // Report before the upload, which can take long.
  await report(mayBeProxied ? null : 0);
  if (!mayBeProxied || !Number(uploadBytes) || !(isStatusPage || !hasStarted || isUploadDue())) return;
  const refusedBytes = await findRefusedUpload([smallUploadBytes, Number(uploadBytes)]);
  localData.setItem(uploadTimeKey, String(Date.now()));
  if (refusedBytes !== null) await report(refusedBytes);
}

/** Returns whether Blazor has rendered the page. Stops waiting when Blazor fails or takes too long. */
function waitForBlazor(): Promise<boolean> {
  return new Promise((resolve) => {
    const hasStarted = (): boolean => document.querySelector('main') !== null;
    const observer = new MutationObserver(() => {
      if (hasStarted() || document.getElementById('blazor-error-ui')?.style.display === 'block') finish();
    });
    const finish = (): void => {
      observer.disconnect();
      resolve(hasStarted());
    };
    observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ['style'] });
    setTimeout(finish, connectTimeoutMs);
  });
}

/** A restart of the API also fails a WebSocket, so it must fail both before and after a successful request. */
async function isSocketBlocked(path: string): Promise<boolean> {
  if (!(await doesSocketFail(path))) return false;
  const page = await request('/console', { method: 'HEAD' });
  return page.kind === 'ok' && doesSocketFail(path);
}

/** Returns whether a WebSocket is refused. A timeout does not count, because the API may only be busy. */
function doesSocketFail(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = new WebSocket(location.origin.replace('http', 'ws') + path);
    const finish = (hasFailed: boolean): void => {
      resolve(hasFailed);
      socket.close();
    };
    socket.addEventListener('open', () => finish(false));
    socket.addEventListener('error', () => finish(true));
    setTimeout(() => finish(false), connectTimeoutMs);
  });
}

/** Returns the first size that is refused as too large, zero if none is, or null if an upload fails otherwise. */
async function findRefusedUpload(sizes: readonly number[]): Promise<number | null> {
  for (const size of sizes) {
    const response = await fetch(`${checkUrl}/upload`, {
      method: 'POST',
      body: new Blob([new Uint8Array(size)]),
      signal: AbortSignal.timeout(uploadTimeoutMs),
    }).catch(() => null);
    if (response?.status === 413) return size;
    if (!response?.ok) return null;
  }
  return 0;
}

function isUploadDue(): boolean {
  return Date.now() - Number(localData.getItem(uploadTimeKey)) > uploadIntervalMs;
}

/** Shows the findings if the console cannot start or one is an error. Warnings alone are left to the status page. */
function showFindings(notice: HTMLElement, findings: readonly Finding[], isConsoleBlocked: boolean): void {
  if (!findings.some(({ isError }) => isError || isConsoleBlocked)) return;
  const template = notice.querySelector('template');
  template?.replaceWith(template.content);
  notice.hidden = false;
  if (isConsoleBlocked) {
    notice.setAttribute('role', 'main');
    document.title = notice.querySelector('h1')?.textContent ?? '';
  }
  notice.querySelector('.list')?.replaceChildren(...findings.map(createNote));
  notice.querySelector('[data-reload]')?.addEventListener('click', () => location.reload());
  notice.querySelector('[data-dismiss]')?.addEventListener('click', () => notice.remove());
}

function createNote({ isError, message, remedy }: Finding): HTMLElement {
  const note = Object.assign(document.createElement('p'), { className: isError ? 'note bad' : 'note warn' });
  note.append(Object.assign(document.createElement('strong'), { textContent: message }), ' ', remedy);
  return note;
}
