using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Requests and follows the erasure of an attendee of one campaign.</summary>
/// <remarks>
/// An erasure is recorded under the attendee's first certificate. A backup that is older than a replacement has only
/// that one, and the erasure must apply again after it is restored.
/// </remarks>
public sealed class AttendeeErasures(Tables tables, ErasureStore erasures)
{
    private readonly AttendeeRecordStore _records = new(tables);

    /// <param name="partOf">See <see cref="ErasureStore.RequestAsync"/>.</param>
    /// <returns>The erasure, or null if the campaign has no such certificate.</returns>
    public async Task<Erasure?> RequestAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken,
        string? partOf = null
    )
    {
        if (await FindRecordIdAsync(campaign, certificate, cancellationToken) is not { } id)
        {
            return null;
        }

        await erasures.RequestAsync(ErasureKeys.AttendeeKind, id, cancellationToken, partOf);
        return await erasures.FindAsync(ErasureKeys.AttendeeKind, id, cancellationToken);
    }

    /// <returns>Null if the campaign has no such certificate, or if its erasure has not been requested.</returns>
    public async Task<Erasure?> FindAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        await FindRecordIdAsync(campaign, certificate, cancellationToken) is { } id
            ? await erasures.FindAsync(ErasureKeys.AttendeeKind, id, cancellationToken)
            : null;

    private async Task<string?> FindRecordIdAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken
    ) =>
        await _records.ReadChainAsync(certificate, cancellationToken) is [var first, ..] && first.Campaign == campaign
            ? first.Certificate.ToString()
            : null;
}
