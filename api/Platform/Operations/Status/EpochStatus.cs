using System.Text.Json.Serialization;

namespace Actors.Api.Operations;

/// <summary>The database's last failover or restore.</summary>
/// <param name="Reason">
/// <c>failover</c>, <c>restore</c>, <c>missingWrite</c>, or <c>move</c> if nothing was lost.
/// </param>
public sealed record EpochStatus(DateTimeOffset StartedAt, EpochReason Reason) : ExtensibleResponse
{
    /// <summary>What was lost. It is that of an earlier epoch as long as that one is unconfirmed.</summary>
    public DataLoss? Loss { get; init; }

    /// <summary>The epoch if it began in the last 24 hours and may have lost writes, or null.</summary>
    [JsonIgnore]
    public DatabaseEpoch? Recent { get; init; }

    /// <summary>Whether a planned move began the epoch in the last 24 hours.</summary>
    [JsonIgnore]
    public bool IsRecentMove { get; init; }

    /// <summary>Precedes the general remedy, if a module can recover some of the lost changes.</summary>
    [JsonIgnore]
    public LocalizableText? Remedy { get; init; }
}
