import { byId } from '../../../shared/ui/dom';
import type { ProblemKey } from '../api/problem-messages';
import type { FileCard } from './file-card';
import type { FileUpload } from './file-upload';

/** The files on the page, each with its card, and the queue of their uploads. */
export class FileCards {
  cards: readonly FileCard[] = [];
  /** The upload queue. Uploads run one at a time, so that the first file is ready sooner. */
  private uploadQueue: Promise<void> = Promise.resolve();

  get isUploading(): boolean {
    return this.cards.some(({ file }) => ['waiting', 'sending', 'checking'].includes(file.phase));
  }

  get selectedFiles(): readonly FileUpload[] {
    return this.cards.map(({ file }) => file).filter((file) => file.isSelected && file.isPrintable);
  }

  /** A new file comes first, and one from an earlier visit last. */
  add(card: FileCard, isNew: boolean): void {
    this.cards = isNew ? [card, ...this.cards] : [...this.cards, card];
    if (isNew) byId('files').prepend(card.element);
    else byId('files').append(card.element);
  }

  remove(card: FileCard): void {
    card.close();
    this.cards = this.cards.filter((other) => other !== card);
  }

  enqueueUpload(file: FileUpload): void {
    this.uploadQueue = this.uploadQueue.then(() => file.upload());
  }

  /** Retries the uploads that failed for one of these reasons. They wait their turn in the upload queue. */
  retryUploads(...reasons: readonly ProblemKey[]): void {
    this.uploadQueue = this.uploadQueue.then(async () => {
      for (const { file } of this.cards) {
        if (file.phase !== 'refused' || !reasons.some((reason) => reason === file.problem?.key)) continue;
        await file.upload();
        // Stop if the API still rejects the surname and number. Each further upload would count as another
        // wrong guess.
        if (file.problem?.key === 'not-a-member') return;
      }
    });
  }

  flushOptions(): void {
    for (const { file } of this.cards) file.flushOptions();
  }

  async refreshAll(): Promise<void> {
    for (const { file } of this.cards) await file.refresh();
  }
}
