import { formatCalendarDate, L, N } from '../../../shared/i18n';
import {
  describeBlock,
  describeDailyQuota,
  describeGuestQuota,
  describeQuota,
} from '../../common/quota-messages';
import {
  describeCause,
  describeOutage,
  describeUnconfirmedChange,
  type Outage,
} from '../../../shared/network/outage';

/** An error to display. It is translated each time it is shown, because the language can change. */
export interface Problem {
  readonly key: ProblemKey;
  readonly values: ProblemValues;
}

export type ProblemKey = keyof typeof messages;

/** The values that an error message can mention. */
export interface ProblemValues {
  /** The names of the accepted file formats. */
  readonly formats?: string;
  /** The maximum file size in megabytes. */
  readonly size?: number;
  /** The maximum number of sheets per file. */
  readonly sheets?: number;
  /** The maximum number of files per job. */
  readonly files?: number;
  /** The file's page count, or 0 if it is unknown. */
  readonly pages?: number;
  /** The number of sheets left in the quota, or null if it is unknown. */
  readonly sheetsLeft?: number | null;
  /** How long to wait before retrying. */
  readonly seconds?: number;
  /** The HTTP status. */
  readonly status?: number;
  readonly outage?: Outage;
  /** The last day of a membership, or null if it is unknown. */
  readonly lastDay?: string | null;
}

/** From this many seconds on, a wait is shown in minutes. */
const longWaitSeconds = 100;

const messages = {
  // Any request
  outage: ({ outage = 'service' }) => describeOutage(outage),
  'change-unconfirmed': ({ outage = 'service' }) => describeUnconfirmedChange(outage),
  wait: ({ seconds = 0 }) => describeWait(seconds),
  failed: ({ status = 0 }) =>
    L('Something went wrong (error {status}). Try again, and tell a member of staff if it keeps happening.', {
      status,
    }),

  // The member
  'owner-missing': () => L('Enter your last name and number to upload your files.'),
  'not-a-member': () =>
    L('No member matches this last name and number. Check your card, or ask staff to register you.'),
  'membership-ended': ({ lastDay }) =>
    lastDay
      ? L('Your membership ended on {date}. Ask a member of staff to renew it.', {
          date: formatCalendarDate(lastDay),
        })
      : L('Your membership has ended. Ask a member of staff to renew it.'),
  'guest-printing-off': () => L('Guest printing is switched off. Ask a member of staff.'),

  // Uploading and deleting files
  'bad-name': () => L('This file name is not allowed. Rename the file, for example to “document.pdf”.'),
  'too-large': ({ size = 0 }) =>
    L('This file is larger than {size} MB. Compress it or split it into smaller files.', { size }),
  'proxy-limit': () =>
    L(
      'The server refused a file of this size. Try a smaller file, and tell a member of staff that the proxy’s upload limit is too low.',
    ),
  'too-much-kept': () => L('You have reached your file limit. Delete some files and try again.'),
  'wrong-format': ({ formats = '' }) =>
    L('Only {formats} files can be printed here. Save your document as a PDF and try again.', { formats }),
  'not-converted': () =>
    L('This file could not be opened. It may be damaged or too complex. Save it as a PDF and try again.'),
  'password-protected': () =>
    L('The file is password-protected. Save a copy without a password and try again.'),
  'dynamic-form': () =>
    L(
      'This XFA form opens only in Adobe Acrobat Reader. Open it there, print it to a new PDF and send that file.',
    ),
  portfolio: () =>
    L(
      'This PDF is a portfolio of other files. Open it in Adobe Acrobat Reader, save those files and send them.',
    ),
  'rights-managed': () =>
    L('This PDF is locked by rights management. Ask its author for an unprotected copy.'),
  'photo-too-large': () =>
    L(
      'This picture has too many pixels: the limit is 70 megapixels, or less for some JPEG files. Send a smaller copy or a screenshot.',
    ),
  'photo-format': () =>
    L('This kind of picture cannot be printed here. Export it as a JPEG, or send a screenshot.'),
  truncated: () =>
    L(
      'This file is incomplete, probably because its download was interrupted. Download it again, then upload the new copy.',
    ),
  corrupted: () => L('This PDF is damaged. Save or download it again, then upload the new copy.'),
  'pin-gone': () => L('This file is no longer available. Upload it again.'),
  'not-yours': () =>
    L(
      'Only the person who uploaded this file can delete it. It will be deleted automatically when it expires.',
    ),

  // Refunds
  'not-your-print': () => L('Only the person who uploaded this file can ask for a refund.'),
  'print-not-counted': () => L('No sheets were counted.'),
  'refund-requests-too-many': () =>
    L('Too many refund requests are waiting for an answer. Ask a member of staff.'),

  // Print options
  'options-unconfirmed': ({ outage = 'service' }) =>
    `${describeCause(outage)} ${L('Keep this page open until your options are saved.')}`,
  'pages-form': () => L('Enter page numbers or ranges, such as 1-5, 8.'),
  beyond: ({ pages = 0 }) => describeMissingPage(pages),
  'copies-form': ({ sheets = 0 }) => L('Enter a number of copies from 1 to {sheets}.', { sheets }),
  'too-many-sheets': ({ sheets = 0 }) =>
    N(
      'This file needs more than {count} sheet. Choose fewer pages or copies.',
      'This file needs more than {count} sheets. Choose fewer pages or copies.',
      sheets,
    ),

  // Printing
  'print-unconfirmed': ({ outage = 'service' }) =>
    `${describeCause(outage)} ${L('Your files may or may not have been sent. Check the terminal before you print again.')}`,
  'file-gone': () => L('One of the files has expired or been deleted. Upload it again.'),
  'not-uploaded': () => L('One of the files did not finish uploading. Upload it again.'),
  'qr-unknown': () => L('This code is wrong or has expired. Scan the code now shown on the terminal.'),
  'sample-mismatch': () =>
    L('Nothing was printed. Sample files need the sample terminal, and other files need a real one.'),
  'terminal-full': () => L('This terminal’s queue is full. Wait a few minutes or use another terminal.'),
  quota: ({ sheetsLeft = null }) => describeQuota(sheetsLeft),
  blocked: describeBlock,
  expired: () => L('This file has expired.'),
  'daily-quota': ({ sheetsLeft = 0 }) => describeDailyQuota(sheetsLeft),
  'guest-quota': ({ sheetsLeft = 0 }) => describeGuestQuota(sheetsLeft),
  'released-quota': ({ sheets = 0 }) =>
    L(
      'Sheets you can print, including the released ones: {sheets}. Choose fewer pages or ask a member of staff.',
      { sheets },
    ),
  'guest-file-too-long': ({ sheets = 0 }) =>
    N(
      'Guests can print {count} sheet a day. Choose fewer pages or ask a member of staff.',
      'Guests can print {count} sheets a day. Choose fewer pages or ask a member of staff.',
      sheets,
    ),
  'sent-as-guest': () => L('You sent this file as a guest. Add it again to print it as a member.'),
  'too-many-files': ({ files = 0 }) =>
    N(
      'You can print up to {count} file at a time. Select fewer files.',
      'You can print up to {count} files at a time. Select fewer files.',
      files,
    ),
  'job-taken': () => L('Printing has already started and cannot be cancelled.'),
  'no-job': () => L('This file is no longer being printed.'),

  // The personal printer
  'printer-who': () => L('Enter your last name and number first.'),
  'printer-kept': () =>
    L(
      'The link was ignored because this device already has a printer. To use another one, delete your current printer first.',
    ),
  'printer-gone': () => L('This printer has been deleted. Create a new one.'),
  'job-files-too-many': () =>
    L('This print job has too many files. Send this file and the following ones again.'),
  'printers-too-many': () => L('You have too many printers. Delete one or ask a member of staff.'),
  'printer-no-storage': () =>
    L(
      'This browser cannot save your printer. Scan the code with your phone so that you can still see your PINs.',
    ),
  'mail-address-invalid': () => L('Enter a valid email address.'),
  'mail-code-invalid': () => L('The code is wrong or has expired. Check it or request a new one.'),
  'mail-codes-too-many': () => L('Too many codes have been requested. Try again tomorrow.'),
} satisfies Record<string, (values: ProblemValues) => string>;

/** Returns the message for a problem, or an empty string if there is none. */
export const describeProblem = (problem: Problem | null): string =>
  problem ? messages[problem.key](problem.values) : '';

function describeWait(seconds: number): string {
  if (seconds < longWaitSeconds)
    return N(
      'Too many wrong PINs or codes from your network. Try again in {count} second.',
      'Too many wrong PINs or codes from your network. Try again in {count} seconds.',
      seconds,
    );
  return N(
    'Too many wrong PINs or codes from your network. Try again in {count} minute, or use another network.',
    'Too many wrong PINs or codes from your network. Try again in {count} minutes, or use another network.',
    Math.ceil(seconds / 60),
  );
}

function describeMissingPage(pageCount: number): string {
  if (pageCount === 0)
    return L('Some of the selected pages are not in this file. Change your page selection.');
  return N(
    'This file has only {count} page. Change your page selection.',
    'This file has only {count} pages. Change your page selection.',
    pageCount,
  );
}
