import { L } from '../shared/i18n';
import { byId, setText } from '../shared/ui/dom';
import { request, sleep } from '../shared/network/http';
import type { Lobby } from './lobby';

/** Without this pause, a double tap would take the answer back at once. */
const pauseMs = 700;

/** The button with which a guest says "I cannot come", or takes that back. */
export class DeclineButton {
  private isDeclined = false;
  private isSending = false;
  /** The answer that could not be sent, or null. */
  private unsent: boolean | null = null;
  /** Whether the visitor followed "I cannot come" in an email. That only leads to the button. */
  private readonly isWanted = new URLSearchParams(location.hash.slice(1)).has('decline');

  /** @param refresh Loads and shows the lobby. */
  constructor(
    private readonly url: string,
    private readonly linkKey: string,
    private readonly refresh: () => Promise<void>,
  ) {
    byId('decline-button').addEventListener('click', () => void this.toggle());
    if (this.isWanted) byId('state').before(byId('decline'));
  }

  /** @param lobby Null if the link does not work. */
  show(lobby: Lobby | null, now: number): void {
    this.isDeclined = lobby?.declined ?? false;
    // The request may have succeeded although its response was lost.
    if (this.unsent === this.isDeclined) this.unsent = null;
    const until = lobby?.declinableUntil;
    const isOpen = !!until && now < Date.parse(until);
    const isTooLate = !!until && !isOpen && (this.isWanted || this.unsent !== null);
    byId('decline').hidden = !isOpen && !isTooLate;
    byId('decline-button').hidden = !isOpen;
    byId('decline-button').classList.toggle('button-primary', this.isWanted && !this.isDeclined);
    byId('decline-words').classList.toggle('words', this.isDeclined || this.unsent !== null);
    setText(byId('decline-button'), this.isDeclined ? L('I can come after all') : L('I cannot come'));
    setText(byId('decline-words'), this.describe(isOpen));
  }

  private describe(isOpen: boolean): string {
    if (!isOpen) return L('Your answer can no longer be changed here. Contact the person who invited you.');
    if (this.unsent !== null) return L('Your answer could not be sent. Try again.');
    return this.isDeclined
      ? L('You have told us that you cannot come. You can take this back until the start.')
      : L('You are expected at this meeting. If you cannot come, please tell us.');
  }

  private async toggle(): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    const declines = !this.isDeclined;
    const headers = { 'X-Meeting-Link': this.linkKey };
    const result = await request(this.url, { method: declines ? 'POST' : 'DELETE', headers });
    this.unsent = result.kind === 'ok' ? null : declines;
    await Promise.all([this.refresh(), sleep(pauseMs)]);
    this.isSending = false;
  }
}
