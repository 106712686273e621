import languages from 'virtual:catalogs/scanner';
import { L } from '../../shared/i18n';
import { setUpLanguage } from '../../shared/i18n/page';
import { playFeedback } from '../scanner/result/feedback';
import { AudioOutput } from '../scanner/device/audio-output';
import { byId, create, setPageTitle, setText } from '../../shared/ui/dom';
import { createQrSvg } from '../../shared/ui/qr-svg';
import { ScreenWakeLock } from '../scanner/device/screen-wake-lock';
import { CameraCheck } from './camera-check';
import {
  checkBrowser,
  checkLink,
  checkOpenedOffline,
  checkScreen,
  checkStorage,
  storeForOfflineUse,
} from './checks';
import { checkNames, describeStatus, outcomes, summarise, type CheckName, type Outcome } from './outcomes';
import { CheckResults } from './results';

const results = new CheckResults(render);
const cameraCheck = new CameraCheck(byId('video'), (outcome) => results.set('camera', outcome));
const wakeLock = new ScreenWakeLock();
// This output ignores the scanner's own sound switch, because the test is about the phone.
const audioOutput = new AudioOutput();
const rows = checkNames.map(createRow);

function createRow(check: CheckName) {
  const element = byId(`check-${check}`);
  const status = create('span', 'check-status');
  const advice = create('p', 'check-advice');
  element.setAttribute('aria-live', 'polite');
  element.setAttribute('aria-atomic', 'true');
  element.querySelector('h2')!.after(status, advice);
  return { check, element, status, advice };
}

function render(): void {
  setPageTitle(L('Test this phone'));
  for (const row of rows) {
    const { status, describe } = outcomes[results.get(row.check)];
    row.element.dataset['status'] = status;
    setText(row.status, describeStatus(status));
    setText(row.advice, describe());
  }
  const statuses = checkNames.map((check) => results.getStatus(check));
  const summary = summarise(statuses);
  byId('summary').dataset['status'] = summary.status;
  setText(byId('summary'), summary.text);
  const hasStarted = statuses.some((status) => status !== 'untested');
  setText(byId('run'), hasStarted ? L('Test again') : L('Start the test'));
  byId('sound-question').hidden = !['waiting', 'failed'].includes(results.getStatus('sound'));
  byId('offline-actions').hidden = results.getStatus('offline') !== 'waiting';
}

async function run(check: CheckName, test: () => Outcome | Promise<Outcome>): Promise<void> {
  results.set(check, 'running');
  results.set(check, await test());
}

function playSound(): Outcome {
  playFeedback('admitted', audioOutput);
  return 'sound-played';
}

/** Runs the checks that have not passed, or all of them if all have. Sound and wake lock need the tap. */
function runChecks(): void {
  const open = checkNames.filter((check) => results.getStatus(check) !== 'passed');
  const due = (open.length > 0 ? open : checkNames).filter((check) => results.get(check) !== 'running');
  const cameraStarted = due.includes('camera') ? cameraCheck.start() : Promise.resolve();
  const tests = {
    browser: () => checkBrowser(getComputedStyle(byId('old-browser')).display !== 'none'),
    sound: playSound,
    screen: () => checkScreen(wakeLock),
    storage: checkStorage,
    // Browsers reveal the local IP address only to pages with camera permission.
    link: () => cameraStarted.then(checkLink),
    offline: storeForOfflineUse,
  };
  for (const check of due) {
    if (check !== 'camera') void run(check, tests[check]);
  }
}

byId('run').addEventListener('click', runChecks);
byId('sound-again').addEventListener('click', () => results.set('sound', playSound()));
byId('sound-not-heard').addEventListener('click', () => results.set('sound', 'sound-not-heard'));
byId('sound-heard').addEventListener('click', () => {
  results.set('sound', 'passed');
  // The button disappears, so keep the keyboard focus on its row.
  byId('check-sound').focus();
});
byId('reload').addEventListener('click', () => location.reload());
byId('sample-code').append(createQrSvg(location.origin + location.pathname));
setText(byId('user-agent'), navigator.userAgent);
await setUpLanguage(languages, render);
render();
if (results.getStatus('offline') === 'waiting') await run('offline', checkOpenedOffline);
