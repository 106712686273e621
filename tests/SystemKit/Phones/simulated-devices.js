// Replaces the camera, the audio output and the wake lock of a page, in any browser engine. See CameraPhone.cs.
(() => {
    const frameSize = 640;
    const maxCodeWidth = 400;
    const maxCodeHeight = 280;
    let barcode = null;

    const devices = {
        /** The video track of each camera start. */
        tracks: [],
        audioContexts: [],
        wakeLocks: [],
        /** Holds a barcode in front of the camera. It has one string per row, in which # is a dark module. */
        show(rows) {
            const picture = Object.assign(document.createElement('canvas'), {
                width: rows[0].length,
                height: rows.length,
            });
            const context = picture.getContext('2d');
            context.fillStyle = '#222';
            rows.forEach((row, y) =>
                [...row].forEach((module, x) => module === '#' && context.fillRect(x, y, 1, 1)),
            );
            barcode = picture;
        },
        /** Does what a call does on iOS: the camera is muted, the audio cannot resume and the wake lock is released. */
        interrupt() {
            Object.defineProperty(devices.tracks.at(-1), 'muted', { value: true });
            devices.audioContexts.at(-1).interrupt();
            devices.wakeLocks.at(-1).released = true;
        },
    };

    function drawFrame(context, frameNumber) {
        context.reset();
        // The brightness flickers, because a picture that never changes counts as frozen.
        context.fillStyle = `hsl(0 0% ${88 + (frameNumber % 7)}%)`;
        context.fillRect(0, 0, frameSize, frameSize);
        if (!barcode) return;
        const scale = Math.min(
            10,
            Math.floor(Math.min(maxCodeWidth / barcode.width, maxCodeHeight / barcode.height)),
        );
        const width = scale * barcode.width;
        const height = scale * barcode.height;
        context.imageSmoothingEnabled = false;
        context.drawImage(barcode, (frameSize - width) >> 1, (frameSize - height) >> 1, width, height);
    }

    MediaDevices.prototype.enumerateDevices = async () => [];
    MediaDevices.prototype.getUserMedia = async () => {
        const canvas = Object.assign(document.createElement('canvas'), {
            width: frameSize,
            height: frameSize,
        });
        const context = canvas.getContext('2d');
        let frameNumber = 0;
        drawFrame(context, frameNumber);
        const stream = canvas.captureStream(10);
        const [track] = stream.getVideoTracks();
        devices.tracks.push(track);
        const timer = setInterval(() => {
            if (track.readyState === 'ended' || track.muted) clearInterval(timer);
            else drawFrame(context, ++frameNumber);
        }, 100);
        return stream;
    };

    // An offline context supplies the audio nodes, and needs no sound card.
    self.AudioContext = class extends OfflineAudioContext {
        noteCount = 0;
        #state = 'running';

        constructor() {
            super(1, 128, 44_100);
            devices.audioContexts.push(this);
        }

        get state() {
            return this.#state;
        }

        get currentTime() {
            return this.#state === 'running' ? performance.now() / 1000 : 0;
        }

        createOscillator() {
            if (this.#state === 'running') this.noteCount++;
            return super.createOscillator();
        }

        interrupt() {
            this.#state = 'interrupted';
            this.dispatchEvent(new Event('statechange'));
        }

        async resume() {
            if (this.#state !== 'running')
                throw new DOMException('The audio is interrupted.', 'InvalidStateError');
        }

        async close() {
            this.#state = 'closed';
        }
    };

    async function requestWakeLock() {
        // `event` is set only while a listener runs, so a request after an `await` of the camera is refused.
        if (self.event?.type !== 'click') throw new DOMException('Not inside a tap.', 'NotAllowedError');
        const lock = { released: false, release: async () => void (lock.released = true) };
        devices.wakeLocks.push(lock);
        return lock;
    }

    Object.defineProperty(navigator, 'wakeLock', { value: { request: requestWakeLock } });
    self.devices = devices;
})();
