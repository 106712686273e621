namespace Actors.Api.Limits;

/// <summary>The part of the <see cref="BodyBudget"/> held by one request or hub connection. Not thread-safe.</summary>
public sealed class BodyLease(BodyBudget budget, HttpContext http) : IDisposable
{
    private const string AnonymousCallerKey = "anonymous";

    private const int MaxAnonymousBytes = RequestBodies.MaxEntityBytes;

    private static readonly object s_deviceKey = new();

    private string? _callerKey;
    private string? _networkKey;
    private long _heldBytes;

    /// <summary>
    /// Counts the request's body against this device's share of the body budget, instead of the share for anonymous
    /// callers. Call it after authenticating the device.
    /// </summary>
    public static void ChargeToDevice(HttpContext http, Guid device) => http.Items[s_deviceKey] = device;

    /// <summary>Sets the total number of bytes that this lease takes from the budget.</summary>
    /// <exception cref="ProblemException">
    /// 503 if the budget is exhausted, or 413 if an anonymous caller sends a large body.
    /// </exception>
    public void SetHeldBytes(long bytes)
    {
        var charged = bytes > BodyBudget.MaxUncountedBytes ? bytes : 0;
        if (charged == _heldBytes)
        {
            return;
        }

        _callerKey ??= GetCallerKey(http);
        if (_callerKey == AnonymousCallerKey && charged > MaxAnonymousBytes)
        {
            throw RequestBodies.CreateTooLargeException(MaxAnonymousBytes);
        }

        if (!TryAdd(charged - _heldBytes))
        {
            throw new ProblemException(
                Problem.Busy,
                Translatable("Too many large requests are in progress. Retry in a few seconds.")
            );
        }

        _heldBytes = charged;
    }

    public void Dispose() => SetHeldBytes(0);

    /// <summary>
    /// Returns the key that identifies the caller in the body budget, based on its device or its token. All anonymous
    /// callers have the same key.
    /// </summary>
    private static string GetCallerKey(HttpContext http)
    {
        if (http.Items.TryGetValue(s_deviceKey, out var device))
        {
            return $"device {device}";
        }

        return Caller.GetId(http.User) is { } token ? $"token {token}" : AnonymousCallerKey;
    }

    private bool TryAdd(long bytes)
    {
        if (_callerKey != AnonymousCallerKey)
        {
            return budget.TryAdd(_callerKey, bytes);
        }

        _networkKey ??= ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        if (!budget.AnonymousNetworks.TryAdd(_networkKey, bytes))
        {
            return false;
        }

        if (!budget.TryAdd(_callerKey, bytes))
        {
            budget.AnonymousNetworks.TryAdd(_networkKey, -bytes);
            return false;
        }

        return true;
    }
}
