namespace Actors.Tallying.Ticketing;

/// <summary>Plans the events that move a replaced certificate's passages to its replacement.</summary>
/// <remarks>
/// A passage is first copied to the replacement. It is undone on the old certificate only once the copy is in the log,
/// so an interruption never frees a used entry. All IDs are deterministic, so a retry stores each event once.
/// </remarks>
internal static class PassageMoves
{
    /// <summary>
    /// Returns the events to store next, in order. Call it again after storing them, until it returns nothing new.
    /// </summary>
    /// <param name="replacedRows">The old certificate's rows, oldest first.</param>
    /// <param name="replacementRows">The replacement's rows.</param>
    public static List<Step> Plan(
        IReadOnlyList<TallyRow> replacedRows,
        Guid replacement,
        IReadOnlyList<TallyRow> replacementRows,
        DateTimeOffset now
    )
    {
        var rowsById = replacedRows.ToDictionary(row => row.Scan.EventId);
        var copied = replacementRows
            .Where(row => AttendeeHistory.IsCopy(row.Scan))
            .Select(row => row.Scan.RelatedEventId)
            .ToHashSet();
        var revocation = replacedRows.FirstOrDefault(row => row.IsRevocation);
        var passages = SelectHoldersPassages(
            AdmissionFold
                .GetPassages([.. replacedRows.Select(row => row.Scan)])
                .Select(passage => rowsById[passage.EventId] with { Scan = passage }),
            revocation
        );

        // Copying the oldest first and undoing the newest first opens no conflicts along the way.
        var copies = passages
            .Where(row => !copied.Contains(row.Scan.EventId))
            .Select(row => new Step(replacement, CreateCopy(row.Scan, replacement, now)));
        var undos = passages
            .Where(row => copied.Contains(row.Scan.EventId))
            .Reverse()
            .Select(row => new Step(
                row.Certificate,
                CreateUndo(GetMoveUndoId(row.Scan.EventId, replacement), row.Scan, now)
            ));
        var storedIds = replacedRows.Concat(replacementRows).Select(row => row.Scan.EventId).ToHashSet();
        var steps = copies.Concat(undos).Concat(UndoCancelledCopies(replacedRows, replacement, replacementRows, now));
        return [.. steps.Where(step => !storedIds.Contains(step.Scan.EventId))];
    }

    public static Scan CreateUndo(Guid undoId, Scan target, DateTimeOffset now) =>
        Scan.CreateForStaff(undoId, target.Campaign, TallyEventType.Undo, now) with
        {
            RelatedEventId = target.EventId,
            Zone = target.ZoneId,
            Gate = target.Gate,
        };

    /// <summary>
    /// Undoes the copies whose originals were undone by a reader or by staff after they had been copied. This happens
    /// when an offline reader uploads a scan and then its undo.
    /// </summary>
    private static IEnumerable<Step> UndoCancelledCopies(
        IReadOnlyList<TallyRow> replacedRows,
        Guid replacement,
        IReadOnlyList<TallyRow> replacementRows,
        DateTimeOffset now
    )
    {
        var scansById = replacementRows.ToDictionary(row => row.Scan.EventId, row => row.Scan);
        foreach (var undo in replacedRows.Select(row => row.Scan).Where(scan => scan.Type == TallyEventType.Undo))
        {
            if (
                undo.RelatedEventId is { } original
                && undo.EventId != GetMoveUndoId(original, replacement)
                && scansById.TryGetValue(GetCopyId(original, replacement), out var copy)
                && (undo.ReaderId == Guid.Empty || undo.ReaderId == copy.ReaderId)
            )
            {
                yield return new Step(replacement, CreateUndo(CreateId($"cancelled:{copy.EventId}"), copy, now));
            }
        }
    }

    /// <summary>
    /// After a revocation, an entry may be that of a person who found the ticket. An exit is still the holder's if it
    /// ends the holder's stay.
    /// </summary>
    /// <param name="passages">The passages, oldest first.</param>
    /// <param name="revocation">See <see cref="IsBeforeRevocation"/>.</param>
    private static List<TallyRow> SelectHoldersPassages(IEnumerable<TallyRow> passages, TallyRow? revocation)
    {
        List<TallyRow> own = [];
        HashSet<string> occupiedZones = [];
        foreach (var row in passages)
        {
            var endsStay = row.Scan.Type == TallyEventType.Exit && occupiedZones.Remove(row.Scan.ZoneId);
            if (endsStay || IsBeforeRevocation(row, revocation))
            {
                own.Add(row);
                occupiedZones.UnionWith(row.Scan.Type == TallyEventType.Seen ? [row.Scan.ZoneId] : []);
            }
        }

        return own;
    }

    /// <param name="revocation">The row of the revocation, or null if retention has deleted it.</param>
    private static bool IsBeforeRevocation(TallyRow passage, TallyRow? revocation)
    {
        if (AttendeeHistory.IsCopy(passage.Scan))
        {
            return true;
        }

        return revocation is null
            ? passage.Scan.Terms?.Objection != ScanAnswer.Revoked
            : passage.Position < revocation.Position || passage.Scan.Time < revocation.Scan.Time;
    }

    private static Scan CreateCopy(Scan original, Guid replacement, DateTimeOffset now) =>
        original with
        {
            EventId = GetCopyId(original.EventId, replacement),
            RelatedEventId = original.EventId,
            ReceivedAt = now,
        };

    /// <summary>
    /// Derives the ID of a copy. It starts like the original's ID, because passages with the same time are ordered by
    /// ID and must keep their order.
    /// </summary>
    private static Guid GetCopyId(Guid original, Guid replacement)
    {
        const int PrefixLength = 6;
        var bytes = CreateId($"copied:{original}:{replacement}").ToByteArray(bigEndian: true);
        original.ToByteArray(bigEndian: true).AsSpan(0, PrefixLength).CopyTo(bytes);
        return new Guid(bytes, bigEndian: true);
    }

    /// <summary>
    /// Derives the ID of the undo that completes a move. It includes the replacement's UUID, which is secret until the
    /// certificate is replaced. Otherwise a reader could use up the ID in advance.
    /// </summary>
    private static Guid GetMoveUndoId(Guid original, Guid replacement) => CreateId($"moved:{original}:{replacement}");

    private static Guid CreateId(string name) => HashedUuid.Create(Encoding.UTF8.GetBytes(name));

    /// <summary>An event, and the certificate to send it to.</summary>
    internal sealed record Step(Guid Certificate, Scan Scan);
}
