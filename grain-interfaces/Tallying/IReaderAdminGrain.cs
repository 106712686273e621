namespace Actors.Tallying;

/// <summary>
/// Staff commands for a reader. A null result means that the change was refused, because the reader does not exist
/// or its campaign is closed.
/// </summary>
/// <remarks>
/// Commands change individual settings instead of saving the whole reader, so concurrent commands do not overwrite each
/// other. Adding them to <see cref="IReaderGrain"/> would raise that interface's version. Orleans would then stop
/// routing scans to older silos during a rolling upgrade.
/// </remarks>
[Alias("actors.tallying.reader-admin"), Orleans.CodeGeneration.Version(1)]
public interface IReaderAdminGrain : IGrainWithStringKey
{
    /// <summary>Creates the reader. A reader that already exists in the same campaign is left unchanged.</summary>
    [Alias("create"), Idempotent]
    Task<SaveReaderStatus> CreateAsync(ReaderInfo reader);

    /// <summary>Sets the reader's name, gate, direction, zone and rights.</summary>
    /// <param name="zone">The ID of an existing zone, or null to keep the zone.</param>
    /// <param name="supervisor">Whether the reader may override refusals, or null to keep that setting.</param>
    /// <param name="walkIns">Whether the reader may add walk-ins, or null to keep that setting.</param>
    [Alias("update"), Idempotent]
    Task<ReaderInfo?> UpdateAsync(
        string name,
        string? gate,
        ReaderDirection direction,
        string? zone = null,
        bool? supervisor = null,
        bool? walkIns = null
    );

    /// <summary>Makes the reader expire now. Does nothing if it has already expired.</summary>
    [Alias("end"), Idempotent]
    Task<ReaderInfo?> EndAsync();

    /// <summary>Makes an expired reader valid again by clearing its expiry time.</summary>
    [Alias("reopen"), Idempotent]
    Task<ReaderInfo?> ReopenAsync();

    /// <summary>Creates a new reader with the same settings, and then makes this reader expire.</summary>
    /// <returns>The new reader. A repeated call returns the same new reader, unless that one has expired too.</returns>
    [Alias("replace"), Idempotent]
    Task<ReaderInfo?> ReplaceAsync();

    /// <summary>Deletes the warning that the reader scanned too fast. Further scans can raise a new one.</summary>
    [Alias("dismiss-speed-warning"), Idempotent]
    Task DismissSpeedWarningAsync();

    /// <summary>
    /// Notes that a reader that only verifies is online. It sends no scans, so retention would otherwise take its
    /// campaign for unused.
    /// </summary>
    [Alias("record-use"), Idempotent, AlwaysInterleave]
    Task RecordUseAsync();

    /// <summary>
    /// Deletes the reader, or ends it and removes its name and gate. Does nothing to a reader of another campaign.
    /// </summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync(string campaign, CampaignErasure erasure);
}
