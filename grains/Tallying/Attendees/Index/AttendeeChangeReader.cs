namespace Actors.Tallying.Attendees;

/// <summary>Finds out what a batch of changed certificates and new scans means for the attendee list.</summary>
/// <remarks>
/// A new scan is applied by itself, so a long history does not make it more expensive. The whole history is read only
/// if the certificate was edited, or the scan concerns a replaced certificate.
/// </remarks>
internal sealed class AttendeeChangeReader(Tables tables, AttendanceStore store, SkippedItemTracker skipped)
{
    /// <summary>The condition that a row of <c>tally_event</c> can change the lists. A refusal cannot.</summary>
    public static readonly string HasEffectSql = $"(counts IS NOT NULL OR effect = {(int)ScanEffect.ConflictResolved})";

    /// <summary>Returns the rows in a range of log positions that can change the lists, in log order.</summary>
    public ValueTask<ImmutableArray<TallyEventRow>> ReadScansAsync(
        string campaign,
        long after,
        long upTo,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<TallyEventRow>(
            $"""
            SELECT {TallyLog.Columns}, id FROM tally_event
            WHERE campaign = @campaign AND id > @after AND id <= @upTo AND {HasEffectSql} ORDER BY id
            """,
            new
            {
                campaign,
                after,
                upTo,
            },
            cancellationToken
        );

    /// <summary>Returns one change for each affected attendee. Skips attendees whose stored JSON is corrupt.</summary>
    /// <param name="changed">The certificates that were created or edited.</param>
    /// <param name="scans">Rows from <see cref="ReadScansAsync"/>.</param>
    public async Task<List<AttendeeChange>> ReadChangesAsync(
        string campaign,
        HashSet<Guid> changed,
        List<TallyEventRow> scans,
        CancellationToken cancellationToken
    )
    {
        var scansByCertificate = scans.ToLookup(scan => scan.Certificate);
        var toRebuild = new HashSet<Guid>(changed);
        var changes = new List<AttendeeChange>();
        var scanned = scansByCertificate.Select(group => group.Key).Except(changed);
        foreach (var stored in await ReadCertificatesAsync(campaign, scanned, cancellationToken))
        {
            if (TryApplyScans(stored, scansByCertificate[stored.Certificate]) is { } change)
            {
                changes.Add(change);
            }
            else
            {
                toRebuild.Add(stored.Certificate);
            }
        }

        // A rebuild comes first, because it includes the new scans of all the attendee's certificates.
        var attendees = await LoadAttendeesAsync(campaign, toRebuild, cancellationToken);
        var rebuilds = attendees.Select(AttendeeChange.FromHistory);
        return [.. rebuilds.Concat(changes).DistinctBy(change => change.Attendee.Certificate.Id)];
    }

    /// <returns>Null if the attendee must be rebuilt from their whole history.</returns>
    private static AttendeeChange? TryApplyScans(ScannedCertificateRow stored, IEnumerable<TallyEventRow> scans)
    {
        if (stored.IsReplaced || stored.Deleted || stored.State is null)
        {
            return null;
        }

        try
        {
            // Only the newest state is needed, so do not parse that of each row.
            var rows = scans.Select(scan => (scan with { State = null }).ToTallyRow()).ToList();

            // On a replacement, the conflict of a copied entry may have been resolved under the ID of the original.
            var needsHistory = rows.Exists(row =>
                AttendeeHistory.IsCopy(row.Scan) || (stored.Ordinal > 0 && OpensConflictOfOtherEntry(row))
            );
            var state = ColumnTypes.FromJson<AdmissionState>(stored.State);
            return needsHistory ? null : AttendeeChange.FromNewRows(stored.ToCertificate(), state, rows);
        }
        catch (JsonException)
        {
            // The rebuild fails in the same way, and reports the certificate as skipped.
            return null;
        }
    }

    private static bool OpensConflictOfOtherEntry(TallyRow row) =>
        row.Conflicts is { } conflicts && conflicts.Opened.Any(opened => opened.Entry.EventId != row.Scan.EventId);

    private async Task<List<ScannedCertificateRow>> ReadCertificatesAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<ScannedCertificateRow>(
            $"""
            SELECT {CertificateRow.Columns},
              (SELECT state FROM tally_event e WHERE e.certificate = c.certificate AND e.number IS NOT NULL
                ORDER BY e.number DESC LIMIT 1) AS state,
              {TicketSql.IsReplaced("c")} AS is_replaced
            FROM tally_certificate c WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql(
                "@ids",
                "wanted uuid"
            )})
            """,
            new { ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            cancellationToken
        );
        return [.. rows.Where(row => row.Campaign == campaign)];
    }

    private async Task<List<Attendee>> LoadAttendeesAsync(
        string campaign,
        HashSet<Guid> certificates,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return certificates.Count == 0 ? [] : await store.FindAsync(campaign, certificates, cancellationToken);
        }
        catch (JsonException)
        {
            var attendees = new List<Attendee>();
            foreach (var id in certificates)
            {
                await skipped.RunOrSkipAsync(nameof(AttendanceIndex), $"ticket {new MaskedUuid(id)}", async () =>
                    attendees.AddRange(await store.FindAsync(campaign, [id], cancellationToken))
                );
            }

            return attendees;
        }
    }

    /// <summary>
    /// The columns of a <see cref="CertificateRow"/>, and the state in the certificate's newest log row.
    /// </summary>
    private sealed record ScannedCertificateRow : CertificateRow
    {
        public required string? State { get; init; }

        public required bool IsReplaced { get; init; }
    }
}
