namespace Actors.Api.Limits;

/// <summary>
/// Rate-limits actions that a caller is allowed to perform but could abuse, such as exports. The limits apply to each
/// token or user, in all API processes together. Each method throws a <see cref="ProblemException"/> over the limit.
/// </summary>
public sealed class ActionLimiter(AttemptCounter counter, LimitsOptions limits, AuditTrail audit)
{
    /// <summary>Counts an export. Call it inside an audited operation, which records a rejection.</summary>
    public Task CountExportAsync(Caller caller, CancellationToken cancellationToken) =>
        CountAsync(caller, ActionLimit.ForRequests("exports", limits.Exports), cancellationToken);

    /// <summary>Counts a request to send emails. Call it inside an audited operation.</summary>
    public Task CountMailingAsync(Caller caller, CancellationToken cancellationToken) =>
        CountAsync(caller, ActionLimit.ForRequests("mailings", limits.Mailings), cancellationToken);

    /// <summary>Counts a read, and writes a rejection to the audit log.</summary>
    /// <param name="about">What the audit log shows as the target. It must not contain personal data.</param>
    public async Task CountReadAsync(
        Caller caller,
        AuditAction action,
        ActionLimit limit,
        string about,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await CountAsync(caller, limit, cancellationToken);
        }
        catch (ProblemException)
        {
            await audit.AddAsync(caller, action, limit.Problem.Status, about);
            throw;
        }
    }

    /// <summary>Counts an action. A rejection is not written to the audit log.</summary>
    public Task CountAsync(Caller caller, ActionLimit limit, CancellationToken cancellationToken) =>
        CountForKeyAsync(caller.Id, limit, cancellationToken);

    /// <summary>Counts an action of a visitor without an account, against each of the visitor's networks.</summary>
    public async Task CountVisitorAsync(HttpContext http, ActionLimit limit)
    {
        var networks = ClientNetworks.List(http.Connection.RemoteIpAddress);
        foreach (var (key, max) in ClientNetworks.GetLimits(networks, limit.Max))
        {
            await CountForKeyAsync(key, limit with { Max = max }, http.RequestAborted);
        }
    }

    private async Task CountForKeyAsync(string key, ActionLimit limit, CancellationToken cancellationToken)
    {
        // Check first, so that retries do not prolong the wait. Check again, because parallel requests all pass here.
        var before = await counter.GetCountAsync(limit.Name, key, cancellationToken);
        if (before.EstimatedCount >= limit.Max)
        {
            throw CreateRejection(limit, before);
        }

        await counter.AddAsync(limit.Name, key, cancellationToken);
        var after = await counter.GetCountAsync(limit.Name, key, cancellationToken);
        if (after.EstimatedCount >= limit.Max + 1)
        {
            throw CreateRejection(limit, after);
        }
    }

    private static ProblemException CreateRejection(ActionLimit limit, AttemptTally count) =>
        new(limit.Problem) { RetryAfter = GuessLimiter.GetRetryAfter(count, limit.Max) };
}
