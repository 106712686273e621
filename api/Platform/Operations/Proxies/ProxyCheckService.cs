namespace Actors.Api.Operations;

/// <summary>Evaluates the proxy check that a console page runs when it loads.</summary>
/// <remarks>
/// The browser runs the check, because the API never sees a request that a proxy refuses. Each address has its own
/// result, so that bypassing the proxy through localhost does not hide a failure.
/// </remarks>
internal sealed class ProxyCheckService(
    ProxyInspector inspector,
    ProxyCheckStore store,
    OrganisationProvider organisation,
    IEnumerable<UploadLimit> uploadLimits
)
{
    /// <summary>The browser must hold the test upload in memory, so a larger limit for files is not tested.</summary>
    public const int MaxUploadBytes = 64 << 20;

    private const int MaxOriginLength = 300;

    /// <summary>The size of the test upload: that of the largest request that a public page sends.</summary>
    public long UploadBytes =>
        uploadLimits
            .Where(limit => organisation.Current.IsEnabled(limit.Product))
            .Select(limit => Math.Min(limit.Bytes, MaxUploadBytes))
            .Append(RequestBodies.MaxSyncBytes)
            .Max();

    /// <summary>
    /// Returns the problems on the caller's route to the API. Only an administrator's result reaches the status page,
    /// because the caller controls both the request's headers and the observations.
    /// </summary>
    /// <exception cref="ProblemException">The origin is not an HTTP or HTTPS address.</exception>
    public async Task<IEnumerable<Finding>> CheckAsync(
        Caller caller,
        HttpRequest request,
        ProxyCheckRequest observed,
        CancellationToken cancellationToken
    )
    {
        var check = inspector.Inspect(request, ParseOrigin(observed.Origin), observed);
        if (!caller.HasScope(Scopes.Admin))
        {
            return ProxyFindings.Describe(check);
        }

        var stored = await store.ListAsync(cancellationToken);
        var previous = stored.FirstOrDefault(other => other.Origin == check.Origin);
        if (observed.RefusedUploadBytes is null)
        {
            check = check with { RefusedUploadBytes = previous?.RefusedUploadBytes };
        }

        if (check.HasProblems || previous is not null)
        {
            await store.SaveAsync(check, cancellationToken);
        }

        return ProxyFindings.Describe(check);
    }

    private static Uri ParseOrigin(string text) =>
        text.Length <= MaxOriginLength
        && Uri.TryCreate(text, UriKind.Absolute, out var origin)
        && origin is { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "" }
            ? origin
            : throw new ProblemException(Problem.Malformed);
}
