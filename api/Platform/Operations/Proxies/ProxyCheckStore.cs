namespace Actors.Api.Operations;

/// <summary>
/// Keeps the latest failed <see cref="ProxyCheck"/> of each origin for all API processes. An administrator who bypasses
/// a broken proxy to reach the status page therefore does not clear its findings.
/// </summary>
internal sealed class ProxyCheckStore(SettingStore settings, TimeProvider time)
{
    private const string SettingName = "proxy-checks";
    private const int MaxOrigins = 5;
    private static readonly TimeSpan s_lifetime = TimeSpan.FromHours(24);

    /// <summary>Returns the failed checks of the last 24 hours, newest first.</summary>
    public async Task<IReadOnlyList<ProxyCheck>> ListAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(SettingName, cancellationToken) is { } json ? ParseCurrent(json) : [];

    /// <summary>Replaces the check of one origin. A check without problems only removes the previous one.</summary>
    public async Task SaveAsync(ProxyCheck check, CancellationToken cancellationToken)
    {
        var stored = await settings.GetOrCreateAsync(SettingName, () => "[]"u8.ToArray(), cancellationToken);
        var checks = ParseCurrent(stored).Where(other => other.Origin != check.Origin);
        if (check.HasProblems)
        {
            checks = checks.Prepend(check with { At = time.GetUtcNow() });
        }

        // If another check was saved meanwhile, this one is dropped. The next page load repeats it.
        var json = JsonSerializer.SerializeToUtf8Bytes(checks.Take(MaxOrigins));
        await settings.TryReplaceAsync(SettingName, stored, json, cancellationToken);
    }

    private List<ProxyCheck> ParseCurrent(byte[] json)
    {
        var checks = JsonSerializer.Deserialize<List<ProxyCheck>>(json) ?? [];
        return checks.FindAll(check => time.GetUtcNow() - check.At < s_lifetime);
    }
}
