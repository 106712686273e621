namespace Actors.Api.Limits;

/// <summary>What one request or hub connection holds of the <see cref="BodyBudget"/>. Not thread-safe.</summary>
internal sealed class BodyLease(BodyBudget budget, HttpContext http) : IDisposable
{
    private const string Anonymous = "anonymous";
    private const int MaxAnonymousBytes = Bodies.MaxEntityBytes;

    private static readonly object s_readerKey = new();

    private string? _caller;
    private long _held;

    /// <summary>Charges the request's body to a reader, whose link the route has just verified.</summary>
    public static void ChargeToReader(HttpContext http, Guid reader) => http.Items[s_readerKey] = reader;

    /// <summary>Sets how many bytes are held from now on, which may be more or fewer than before.</summary>
    /// <exception cref="ProblemException">
    /// 503 if the budget is used up; 413 if a caller without a credential sends a large body.
    /// </exception>
    public void Hold(long bytes)
    {
        var charged = bytes > BodyBudget.FreeBytes ? bytes : 0;
        if (charged == _held)
        {
            return;
        }

        _caller ??= CallerOf(http);
        if (_caller == Anonymous && charged > MaxAnonymousBytes)
        {
            throw new ProblemException(Problem.TooLarge);
        }

        if (!budget.TryAdd(_caller, charged - _held))
        {
            throw new ProblemException(
                Problem.Unavailable,
                "Too many large requests are in progress. Retry in a few seconds."
            );
        }

        _held = charged;
    }

    public void Dispose() => Hold(0);

    /// <summary>The reader or token whose share a request uses. All other callers have the same key.</summary>
    public static string CallerOf(HttpContext http)
    {
        if (http.Items.TryGetValue(s_readerKey, out var reader))
        {
            return $"reader {reader}";
        }

        return Caller.IdOf(http.User) is { } token ? $"token {token}" : Anonymous;
    }
}
