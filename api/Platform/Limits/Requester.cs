using System.Runtime.InteropServices;

namespace Actors.Api.Limits;

/// <summary>The client whose failed guesses are counted for rate limiting.</summary>
/// <param name="Key">Identifies a token, a reader, a terminal or an IP address.</param>
/// <param name="MaxFailedAttempts">The number of failed attempts in ten minutes after which requests are rejected.</param>
/// <param name="Address">The IP address for the audit log, or empty.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Requester(string Key, int MaxFailedAttempts, string Address = "")
{
    private const int SharedNetworkFactor = 10;

    /// <summary>
    /// Stands for every client that is exempt from the rate limit, because its token has one of the
    /// <see cref="GuessKind.ExemptScopes"/>.
    /// </summary>
    public static readonly Requester Trusted = new("trusted", int.MaxValue);

    /// <summary>The IPv6 networks that contain the client's own, widest first.</summary>
    public ImmutableArray<string> WiderNetworks { get; init; } = [];

    /// <summary>
    /// Identifies the last time that staff forgave the client's failed attempts, or null. The attempts are counted
    /// under it, because the count that each API process keeps in memory cannot be cleared from another.
    /// </summary>
    public Guid? ResetId { get; init; }

    /// <summary>The key under which the client's own attempts are counted.</summary>
    public string CounterKey => ResetId is { } reset ? $"{Key} since {reset:N}" : Key;

    /// <summary>What the guess is about, such as a surname, if it has a limit of its own.</summary>
    private (string Key, int MaxFailedAttempts)? Subject { get; init; }

    public bool IsTrusted => MaxFailedAttempts == int.MaxValue;

    /// <summary>
    /// Returns a copy with the limit for a network that many people share, such as a campus. Use it only with
    /// <see cref="WithSubjectLimit"/>, or where a lucky guess gains little.
    /// </summary>
    public Requester ForSharedNetwork() =>
        IsTrusted ? this : this with { MaxFailedAttempts = SharedNetworkFactor * MaxFailedAttempts };

    /// <summary>Returns a copy that is also refused after this many failed attempts about this subject.</summary>
    public Requester WithSubjectLimit(string subject, int maxFailedAttempts) =>
        this with
        {
            Subject = (subject, maxFailedAttempts),
        };

    /// <summary>Returns every key under which the client's attempts are counted, with its limit.</summary>
    public IEnumerable<(string Key, int Limit)> ListLimits()
    {
        var networks = WiderNetworks.Add(CounterKey);
        var limits = ClientNetworks.GetLimits(networks, MaxFailedAttempts);
        if (Subject is not { } subject)
        {
            return limits;
        }

        var subjectLimits = ClientNetworks.GetLimits(networks, subject.MaxFailedAttempts);
        return limits.Concat(subjectLimits.Select(limit => ($"{limit.Key} about {subject.Key}", limit.Limit)));
    }
}
