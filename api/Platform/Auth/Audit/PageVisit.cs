using System.Collections.Concurrent;

namespace Actors.Api.Auth;

/// <summary>
/// Remembers what an open console page has read, so that the audit log does not count the page's own refreshes as
/// views by its user.
/// </summary>
internal sealed class PageVisit
{
    /// <summary>Follows the refresh's own calls, because the user can act while a refresh is waiting.</summary>
    private static readonly AsyncLocal<bool> s_isRefreshing = new();

    private readonly ConcurrentDictionary<(string Action, string Collection, string Subject), bool> _reads = new();

    /// <summary>Runs a load that the user has not asked for.</summary>
    public static async Task RefreshAsync(Func<Task> load)
    {
        s_isRefreshing.Value = true;
        await load();
    }

    /// <summary>Notes a read. Returns false if it is a refresh of something that the page has already read.</summary>
    public bool ShouldRecord(string action, string collection, string subject) =>
        _reads.TryAdd((action, collection, subject), true) || !s_isRefreshing.Value;
}
