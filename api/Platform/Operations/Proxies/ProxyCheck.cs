namespace Actors.Api.Operations;

/// <summary>What is wrong with the reverse proxy on one route to the API. It is stored as JSON.</summary>
internal sealed record ProxyCheck
{
    /// <summary>The address that the browser opened, such as <c>https://example.org:8443</c>, or empty.</summary>
    public string Origin { get; init; } = "";

    public DateTimeOffset At { get; init; }

    public bool AreWebSocketsBlocked { get; init; }

    /// <summary>The address that links name instead of <see cref="Origin"/>, or null if they are right.</summary>
    public string? WrongLinkAddress { get; init; }

    /// <summary>The host that the proxy sent instead of the public one, or null.</summary>
    public string? WrongHost { get; init; }

    /// <summary>The IP address of a proxy whose headers are ignored because it is not in Proxy:Known, or null.</summary>
    public string? UnknownProxy { get; init; }

    /// <summary>The names of the forwarded headers that the proxy does not send, separated by commas, or null.</summary>
    public string? MissingHeaders { get; init; }

    /// <summary>The size of the test upload that the proxy refused, or null.</summary>
    public long? RefusedUploadBytes { get; init; }

    internal bool HasProblems => this != new ProxyCheck { Origin = Origin, At = At };
}
