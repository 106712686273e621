import type { CameraErrorKind } from '../../../shared/camera/camera';
import { L } from '../../../shared/i18n';

/** Explains why the camera did not start. `reason` is the browser's message, if there is one. */
export function describeCameraError(kind: CameraErrorKind, reason?: string): string {
  switch (kind) {
    case 'denied':
      return L('Camera access is blocked. Allow it in your browser’s site settings, then try again.');
    case 'missing':
      return L('No camera found. Use a barcode scanner or type the code.');
    case 'busy':
      return L('Another app is using the camera. Close it and try again.');
    case 'failed':
      if (reason) return L('The camera could not start: {reason}', { reason });
      return L('The camera does not work. Restart the browser and try again.');
  }
}
