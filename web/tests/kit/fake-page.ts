import { vi } from 'vitest';

export class FakeElement extends EventTarget {
  readonly dataset: Record<string, string> = {};
  private readonly attributes = new Map<string, string>();
  textContent = '';
  hidden = false;
  value = '';

  getAttribute = (name: string) => this.attributes.get(name) ?? null;
  setAttribute = (name: string, value: string) => void this.attributes.set(name, value);
  focus(): void {}
}

/** A video whose frames, clock and frame callbacks can stop independently, as they do in WebKit. */
class FakeVideo extends FakeElement {
  readonly videoWidth = 720;
  readonly videoHeight = 1280;
  readonly clientWidth = 360;
  readonly clientHeight = 400;
  paused = false;
  currentTime = 0;
  pixel = 0;
  deliversFrames = true;
  firesFrameCallbacks = true;
  private readonly callbacks = new Map<number, () => void>();
  private lastHandle = 0;

  constructor() {
    super();
    setInterval(() => this.advance(), 50);
  }

  play(): Promise<void> {
    this.paused = false;
    return Promise.resolve();
  }

  requestVideoFrameCallback(callback: () => void): number {
    this.callbacks.set(++this.lastHandle, callback);
    return this.lastHandle;
  }

  cancelVideoFrameCallback(handle: number): void {
    this.callbacks.delete(handle);
  }

  private advance(): void {
    if (this.paused) return;
    this.currentTime += 0.05;
    if (!this.deliversFrames) return;
    this.pixel++;
    if (!this.firesFrameCallbacks) return;
    const due = [...this.callbacks.values()];
    this.callbacks.clear();
    for (const callback of due) callback();
  }
}

/** The parts of `document` that the scanner's device code uses. It needs fake timers. */
export class FakePage extends EventTarget {
  readonly video = new FakeVideo();
  private readonly elements = new Map<string, FakeElement>([['video', this.video]]);
  hidden = false;
  /** Whether a tap is being handled right now. */
  isInsideTap = false;

  static install(): FakePage {
    const page = new FakePage();
    vi.stubGlobal('document', page);
    vi.stubGlobal('self', globalThis);
    return page;
  }

  getElementById(id: string): FakeElement {
    if (!this.elements.has(id)) this.elements.set(id, new FakeElement());
    return this.elements.get(id)!;
  }

  createElement(): object {
    const context = { drawImage() {}, getImageData: () => ({ data: [this.video.pixel] }) };
    return { getContext: () => context };
  }

  tap(id = 'body'): void {
    this.isInsideTap = true;
    this.dispatchEvent(new Event('click'));
    this.getElementById(id).dispatchEvent(new Event('click'));
    this.isInsideTap = false;
  }

  setHidden(hidden: boolean): void {
    this.hidden = hidden;
    this.dispatchEvent(new Event('visibilitychange'));
  }
}
