using Microsoft.Playwright;

namespace Actors.SystemKit;

/// <summary>Reads what a page has stored in IndexedDB.</summary>
public static class IndexedDbExtensions
{
    private const string DumpScript = """
        async () => {
          const getResult = (request) => new Promise((resolve, reject) => {
            request.onsuccess = () => resolve(request.result);
            request.onerror = () => reject(request.error);
          });
          const expand = (_, value) => (value instanceof Map || value instanceof Set ? [...value] : value);
          const lines = [];
          for (const { name } of await indexedDB.databases()) {
            const db = await getResult(indexedDB.open(name));
            for (const storeName of db.objectStoreNames) {
              const store = db.transaction(storeName).objectStore(storeName);
              const content = await Promise.all([getResult(store.getAllKeys()), getResult(store.getAll())]);
              lines.push(`${name}/${storeName}: ${JSON.stringify(content, expand)}`);
            }
            db.close();
          }
          return lines.join('\n');
        }
        """;

    /// <summary>Returns the keys and values of all databases of the page's origin, one line per store.</summary>
    /// <remarks>Search it without regard to case, because a snapshot also has names in lower case.</remarks>
    public static Task<string> DumpIndexedDbAsync(this IPage page) => page.EvaluateAsync<string>(DumpScript);
}
