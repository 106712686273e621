namespace Actors.Bench.Tallying;

/// <summary>The script that <see cref="ThrottledPhone"/> injects into the unmodified scanner page.</summary>
internal static class StadiumScripts
{
    /// <summary>Defines <c>stadium</c>. Its functions take their timings inside the page, in milliseconds.</summary>
    public const string Probe = """
        (() => {
          const byId = (id) => document.getElementById(id);
          const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

          const waitUntil = (condition) => new Promise((resolve) => {
            const check = () => {
              if (!condition()) return;
              observer.disconnect();
              resolve(performance.now());
            };
            const observer = new MutationObserver(check);
            observer.observe(document, { subtree: true, childList: true, attributes: true });
            check();
          });

          // A task that follows the next animation frame runs after that frame was painted.
          const waitUntilPainted = () => new Promise((resolve) => requestAnimationFrame(() => {
            const { port1, port2 } = new MessageChannel();
            port1.onmessage = () => resolve(performance.now());
            port2.postMessage(null);
          }));

          // The second selector is for pages without snapshots. Their service worker is ready long before their data.
          const isReady = () =>
            document.querySelector('#app[data-ready=true], #app:not([data-ready]) .status[data-stale=false]');
          const isSyncing = () => byId('sync').getAttribute('aria-busy') === 'true';
          const isDownloading = () => !byId('download-progress').hidden;
          const hasRoll = () => byId('roll-list').children.length > 0;

          const press = (key) => {
            const stroke = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
            // The page recognises a hand scanner by its speed.
            Object.defineProperty(stroke, 'timeStamp', { value: 1_000 });
            document.activeElement.dispatchEvent(stroke);
          };

          const search = (text) => {
            byId('search').value = text;
            byId('search').dispatchEvent(new Event('input', { bubbles: true }));
          };

          const finishScan = async (startedAt) => {
            press('Enter');
            await waitUntil(() => byId('answer').open);
            const { tone, local } = byId('answer').dataset;
            const milliseconds = (await waitUntilPainted()) - startedAt;
            byId('answer-dismiss').click();
            return JSON.stringify({ tone, isLocal: local === 'true', milliseconds });
          };

          const markSnapshotOutdated = () => new Promise((resolve) => {
            indexedDB.open('actors').onsuccess = ({ target: { result: db } }) => {
              const tx = db.transaction('cursors', 'readwrite');
              tx.objectStore('cursors').openCursor().onsuccess = ({ target: { result: cursor } }) =>
                cursor.update({ ...cursor.value, snapshot: { ...cursor.value.snapshot, isOutdated: true } });
              tx.oncomplete = () => resolve(db.close());
            };
          });

          const readyAt = waitUntil(isReady);
          globalThis.stadium = {
            waitUntilReady: () => readyAt,

            async waitUntilIdle() {
              await readyAt;
              do {
                await waitUntil(() => !isSyncing());
                await sleep(500);
              } while (isSyncing());
              return performance.now();
            },

            async scanOnceOpen(code) {
              await waitUntil(() => byId('app')?.hidden === false);
              [...code].forEach(press);
              return finishScan(0);
            },

            async scan(code, condition) {
              if (condition === 'Search') byId('search').focus();
              [...code].forEach(press);
              await sleep(150);
              if (condition === 'Log' && !isSyncing()) return 'null';
              if (condition === 'Snapshot' && !isDownloading()) return 'null';
              // The time counts from when the last key is due, so it includes the wait for the page's thread.
              const delay = 5 + Math.floor(Math.random() * 20);
              const dueAt = performance.now() + delay;
              const due = sleep(delay);
              // Every name with a word that starts with "ma" is a candidate for this text, and none matches.
              if (condition === 'Search') search('ma qq');
              if (condition === 'Roll' && byId('panel-roll').hidden) byId('open-roll').click();
              if (condition === 'Roll' && hasRoll()) return 'null';
              await due;
              return finishScan(dueAt);
            },

            async type(text) {
              const times = [];
              for (let length = 1; length <= text.length; length++) {
                await sleep(100);
                const typed = text.slice(0, length);
                const startedAt = performance.now();
                search(typed);
                await waitUntil(() => byId('search-results').dataset.query === typed);
                times.push((await waitUntilPainted()) - startedAt);
              }
              return times;
            },

            async openRoll() {
              // The button appears once its script has loaded, which is after the page is ready.
              await waitUntil(() => !byId('open-roll').hidden);
              const startedAt = performance.now();
              byId('open-roll').click();
              await waitUntil(hasRoll);
              return (await waitUntilPainted()) - startedAt;
            },

            async startSnapshot() {
              await markSnapshotOutdated();
              byId('sync').click();
              // The first tenth of the bar stands for the service worker.
              return waitUntil(() => isDownloading() && byId('download-progress').value > 0.11);
            },
          };
        })();
        """;
}
