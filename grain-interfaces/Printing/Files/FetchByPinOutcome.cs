namespace Actors.Printing;

/// <summary>The result of entering a PIN at a terminal.</summary>
/// <param name="IsInQuota">False if the print would exceed the owner's quota and must not proceed.</param>
/// <param name="File">The file, or null if the PIN is not in use.</param>
/// <param name="Limit">The owner's limit in sheets. Set only if the quota is exceeded.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.take-outcome")]
public sealed record FetchByPinOutcome(bool IsInQuota, PrintFileInfo? File, int? Limit = null)
{
    /// <summary>Whether the print was refused because it exceeds the sheet limit on a one-sided printer.</summary>
    [Id(0)]
    public bool HasTooManySheets { get; init; }

    /// <summary>Whether the exceeded limit is per day. Otherwise it is per month.</summary>
    [Id(1)]
    public bool IsLimitDaily { get; init; }
}
