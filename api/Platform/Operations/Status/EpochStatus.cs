using System.Text.Json.Serialization;

namespace Actors.Api.Operations;

/// <summary>The database's last failover or restore.</summary>
/// <param name="Reason"><c>failover</c>, <c>restore</c> or <c>missingWrite</c>.</param>
public sealed record EpochStatus(DateTimeOffset StartedAt, EpochReason Reason) : ExtensibleResponse
{
    /// <summary>What was lost. It is that of an earlier epoch as long as that one is unconfirmed.</summary>
    public DataLoss? Loss { get; init; }

    /// <summary>The epoch if it began in the last 24 hours, or null.</summary>
    [JsonIgnore]
    public DatabaseEpoch? Recent { get; init; }

    /// <summary>Replaces the general remedy, if a module can recover some of the lost changes.</summary>
    [JsonIgnore]
    public LocalizableText? Remedy { get; init; }
}
