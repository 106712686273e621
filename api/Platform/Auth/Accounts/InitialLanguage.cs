namespace Actors.Api.Auth;

/// <summary>Gives a new installation the language in which its first administrator sets it up.</summary>
internal sealed class InitialLanguage(
    OrganisationStore store,
    OrganisationProvider organisation,
    TokenStore tokens,
    TimeProvider time
)
{
    private static readonly TimeSpan s_setupPeriod = TimeSpan.FromDays(1);

    public async Task AdoptAsync(Language language, CancellationToken cancellationToken)
    {
        var details = (await store.ReadAsync(cancellationToken)).Details;
        var isChosen = (organisation.Configured.Language ?? details.Language) is not null;
        if (isChosen || IsInService(await tokens.ListAsync(cancellationToken), time.GetUtcNow()))
        {
            return;
        }

        await store.SaveDetailsAsync(details with { Language = language.Code }, cancellationToken);
        await organisation.RefreshAsync(cancellationToken);
    }

    /// <summary>An installation can run on tokens alone for a long time before it gets its first account.</summary>
    internal static bool IsInService(IEnumerable<ApiToken> issued, DateTimeOffset now) =>
        issued.Any(token => token.UsedAt is not null && now - token.CreatedAt > s_setupPeriod);
}
