namespace Actors.Tallying.Attendees;

/// <summary>Stores the readiness findings that staff have accepted.</summary>
public sealed class DismissalStore(Tables tables)
{
    public async Task<IReadOnlyList<Dismissal>> ListAsync(string campaign, CancellationToken cancellationToken) =>
        await tables.ListAsync<Dismissal>(
            "SELECT finding_id, fingerprint FROM tally_dismissed_finding WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    public ValueTask<int> SaveAsync(string campaign, Dismissal dismissal, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            INSERT INTO tally_dismissed_finding (campaign, finding_id, fingerprint)
            VALUES (@campaign, @FindingId, @Fingerprint)
            ON CONFLICT (campaign, finding_id) DO UPDATE SET fingerprint = excluded.fingerprint
            """,
            new
            {
                campaign,
                dismissal.FindingId,
                dismissal.Fingerprint,
            },
            cancellationToken
        );

    /// <summary>Deletes a dismissal, unless one for other facts has replaced it.</summary>
    public ValueTask<int> DeleteAsync(string campaign, Dismissal dismissal, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM tally_dismissed_finding
            WHERE campaign = @campaign AND finding_id = @FindingId AND fingerprint = @Fingerprint
            """,
            new
            {
                campaign,
                dismissal.FindingId,
                dismissal.Fingerprint,
            },
            cancellationToken
        );
}

/// <summary>Hides a finding for as long as it has this <see cref="FindingFingerprint"/>.</summary>
public sealed record Dismissal(string FindingId, string Fingerprint);
