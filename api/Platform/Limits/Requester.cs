using System.Runtime.InteropServices;

namespace Actors.Api.Limits;

/// <summary>The client whose failed guesses are counted for rate limiting.</summary>
/// <param name="Key">Identifies a token, a reader, a terminal or an IP address.</param>
/// <param name="MaxFailedAttempts">The number of failed attempts in ten minutes after which requests are rejected.</param>
/// <param name="Address">The IP address for the audit log, or empty.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Requester(string Key, int MaxFailedAttempts, string Address = "")
{
    /// <summary>
    /// Stands for every client that is exempt from the rate limit, because its token has one of the
    /// <see cref="GuessKind.ExemptScopes"/>.
    /// </summary>
    public static readonly Requester Trusted = new("trusted", int.MaxValue);

    /// <summary>The IPv6 networks that contain the client's own, widest first.</summary>
    public ImmutableArray<string> WiderNetworks { get; init; } = [];

    public bool IsTrusted => MaxFailedAttempts == int.MaxValue;

    /// <summary>Returns every key under which the client's attempts are counted, with its limit.</summary>
    public IEnumerable<(string Key, int Limit)> ListLimits() =>
        ClientNetworks.GetLimits(WiderNetworks.Add(Key), MaxFailedAttempts);
}
