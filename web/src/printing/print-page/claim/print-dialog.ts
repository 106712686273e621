import type { CameraErrorKind } from '../../../shared/camera/camera';
import { L } from '../../../shared/i18n';
import { normaliseTypedCode } from '../../../shared/text/typed-code';
import { byId, setText } from '../../../shared/ui/dom';
import type { CodeScanner } from '../../../shared/camera/code-scanner';
import { describeProblem, type Problem } from '../api/problem-messages';

const cameraErrors: Readonly<Record<CameraErrorKind, () => string>> = {
  denied: () => L('Camera access is blocked. Allow it in your browser settings or enter the code.'),
  missing: () => L('No camera found. Enter the code instead.'),
  busy: () => L('Another app is using the camera. Close it or enter the code.'),
  failed: () => L('The camera could not start. Enter the code instead.'),
};

/** Prompts the user to scan or type the terminal's code. */
export class PrintDialog {
  private readonly dialog = byId<HTMLDialogElement>('print-dialog');
  private readonly codeField = byId<HTMLInputElement>('code');
  private isSubmitting = false;
  private scanner: CodeScanner | null = null;
  /**
   * Goes up by one at each `stopCamera`. `startCamera` reads it before and after opening the camera, to
   * detect that `stopCamera` was called between the two reads.
   */
  private cameraGeneration = 0;

  /**
   * Creates the dialog.
   * @param print Prints at the terminal with the given code. Returns the error, or null on success.
   */
  constructor(
    private readonly qrTokenPrefix: string,
    private readonly print: (code: string) => Promise<Problem | null>,
  ) {
    byId('print-form').addEventListener('submit', (event) => {
      event.preventDefault();
      const code = normaliseTerminalCode(this.codeField.value, this.qrTokenPrefix);
      if (code === '') this.showProblem(L('Scan or enter the terminal’s code.'));
      else void this.printWithCode(code);
    });
    byId('print-close').addEventListener('click', () => this.dialog.close());
    this.dialog.addEventListener('close', () => this.stopCamera());
    document.addEventListener('visibilitychange', () => {
      // Turn the camera off while the page is hidden.
      if (document.hidden) this.stopCamera();
      else if (this.dialog.open) void this.startCamera();
    });
  }

  open(): void {
    this.showProblem('');
    this.codeField.value = '';
    this.dialog.showModal();
    void this.startCamera();
  }

  close(): void {
    this.dialog.close();
  }

  /** Repeats the page's outage notice, which the dialog covers. */
  showOutage(text: string): void {
    setText(byId('print-outage'), text);
  }

  private async startCamera(): Promise<void> {
    this.stopCamera();
    const { cameraGeneration } = this;
    this.showCamera(true, '');
    const { startCodeScanner: scan } = await import('../../../shared/camera/code-scanner');
    const onCode = (text: string) => void this.printWithCode(text);
    const result = await scan(byId<HTMLVideoElement>('video'), onCode, () => this.stopCamera('failed'));
    const isStillNeeded = cameraGeneration === this.cameraGeneration;
    if (typeof result !== 'string') {
      if (isStillNeeded) this.scanner = result;
      else result.stop();
    } else if (isStillNeeded) {
      this.stopCamera(result);
    }
  }

  private stopCamera(error?: CameraErrorKind): void {
    this.cameraGeneration++;
    this.scanner?.stop();
    this.scanner = null;
    this.showCamera(false, error ? cameraErrors[error]() : '');
  }

  private showCamera(isOn: boolean, error: string): void {
    byId('scan').hidden = !isOn;
    setText(byId('camera-problem'), error);
    setText(
      byId('code-label'),
      isOn ? L('Or enter the code shown below it') : L('Enter the code shown below the terminal’s QR code'),
    );
  }

  private async printWithCode(code: string): Promise<void> {
    if (this.isSubmitting || !this.dialog.open) return;
    this.isSubmitting = true;
    this.showProblem('');
    const problem = await this.print(code);
    this.isSubmitting = false;
    if (problem) this.showProblem(describeProblem(problem));
    else this.dialog.close();
  }

  private showProblem(message: string): void {
    setText(byId('print-problem'), message);
  }
}

/**
 * Cleans up a terminal code. A typed code such as `ab1-2cd` becomes `AB12CD`. The full text of a QR code,
 * which starts with `prefix`, is only trimmed.
 */
export function normaliseTerminalCode(text: string, prefix: string): string {
  const trimmed = normaliseTypedCode(text).trim();
  if (prefix !== '' && trimmed.startsWith(prefix)) return trimmed;
  const symbols = [...trimmed.replace(/[\s-]/g, '').toUpperCase()];
  // Map Cyrillic letters to the Latin letters they resemble.
  return symbols.map((symbol) => 'ABEKMHOPCTYX'['АВЕКМНОРСТУХ'.indexOf(symbol)] ?? symbol).join('');
}

/** Returns the code in `/print#qr=…`, or an empty string. */
export const parseQrTokenFromHash = (hash: string): string =>
  new URLSearchParams(hash.replace(/^#/, '')).get('qr')?.trim() ?? '';
