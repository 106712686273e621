namespace Actors.Api.Operations;

/// <summary>Warns before an API key that is in use expires, and for a while afterwards.</summary>
internal sealed class TokenStatusCheck(TokenStore tokens, TimeProvider time) : StatusCheck(order: 710)
{
    private static readonly TimeSpan s_notice = TimeSpan.FromDays(14);

    /// <summary>A monthly job counts as a use.</summary>
    private static readonly TimeSpan s_usePeriod = TimeSpan.FromDays(35);

    /// <summary>A key with a shorter life, such as one for a weekend's event, is meant to end.</summary>
    private static readonly TimeSpan s_minLifetime = TimeSpan.FromDays(7);

    public override async Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var near = await tokens.ListExpiringAsync(now - s_notice, now + s_notice, cancellationToken);
        return stored with { ExpiringTokens = [.. near.Where(token => IsReported(token, now))] };
    }

    /// <summary>Only an administrator may list the keys.</summary>
    public override Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status) =>
        Task.FromResult(
            status.Stored is { } stored && !caller.HasScope(Scopes.Admin)
                ? status with
                {
                    Stored = stored with { ExpiringTokens = [] },
                }
                : status
        );

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) =>
        stored.ExpiringTokens.Select(token =>
            Findings.Create(
                StatusSubjects.Tokens,
                FindingLevel.Warning,
                token.IsValidAt(status.At)
                    ? Translatable(
                        "The API key “{name}” is in use, and expires at {time}.",
                        token.Name,
                        FormatUtc(token.ExpiresAt!.Value)
                    )
                    : Translatable(
                        "The API key “{name}” was in use, and expired at {time}.",
                        token.Name,
                        FormatUtc(token.ExpiresAt!.Value)
                    ),
                Translatable("Give the program that uses it a new key. Then revoke this one."),
                $"/console/tokens#{token.Id}"
            )
        );

    private static bool IsReported(ApiToken token, DateTimeOffset now)
    {
        var lifetime = token.ExpiresAt - token.CreatedAt;
        return lifetime >= s_minLifetime && token.ExpiresAt - now < lifetime / 2 && now - token.UsedAt < s_usePeriod;
    }
}
