namespace Actors.Api.Auth;

/// <summary>Gives a new installation the language and the time zone of its first administrator.</summary>
internal sealed class InitialLocale(
    OrganisationStore store,
    OrganisationProvider organisation,
    TokenStore tokens,
    TimeProvider time
)
{
    private static readonly TimeSpan s_setupPeriod = TimeSpan.FromDays(1);

    public async Task AdoptAsync(Language? language, string timeZone, CancellationToken cancellationToken)
    {
        if (IsInService(await tokens.ListAsync(cancellationToken), time.GetUtcNow()))
        {
            return;
        }

        var adopted = new OrganisationDetails(
            Language: organisation.Configured.Language is null ? language?.Code : null,
            TimeZone: organisation.Configured.TimeZone is null ? TimeZones.FindIanaId(timeZone) : null
        );
        var details = (await store.ReadAsync(cancellationToken)).Details;
        await store.SaveDetailsAsync(details.WithFallback(adopted), cancellationToken);
        await organisation.RefreshAsync(cancellationToken);
    }

    /// <summary>An installation can run on tokens alone for a long time before it gets its first account.</summary>
    internal static bool IsInService(IEnumerable<ApiToken> issued, DateTimeOffset now) =>
        issued.Any(token => token.UsedAt is not null && now - token.CreatedAt > s_setupPeriod);
}
