namespace Actors.Migrations.Scans;

/// <summary>Decides what the door said to the scans of 0.1, which stored only their outcomes.</summary>
internal static class ScanAnswers
{
    /// <summary>
    /// Sets the answers in the rows of one certificate, so that they mean what they last meant to staff.
    /// </summary>
    public static void Assign(List<LoggedScan> history, bool hasVersion1Run)
    {
        var scans = history.Where(scan => scan is { IsOld: true, Type: ScanType.Entry or ScanType.Exit }).ToList();
        scans.ForEach(scan => scan.Answer = FromOutcome(scan.Outcome));

        if (hasVersion1Run)
        {
            scans.ForEach(KeepReadingOfVersion1);
        }
        else
        {
            AdmitConflicts(history, scans);
            DetachIneffectiveUndos(history);
            MoveResolutions(history);
        }
    }

    /// <summary>1.0 counted every valid ticket that a door had let through, and its later rows build on that.</summary>
    private static void KeepReadingOfVersion1(LoggedScan scan)
    {
        if (!scan.WasLetThrough || scan.Answer is ScanAnswer.Unknown or ScanAnswer.Foreign)
        {
            return;
        }

        scan.Objection = scan.Answer is ScanAnswer.Revoked or ScanAnswer.Expired or ScanAnswer.Early
            ? scan.Answer
            : null;
        scan.Answer = scan.Type == ScanType.Exit ? ScanAnswer.Left : ScanAnswer.Admitted;
    }

    /// <summary>
    /// A conflict is now an admitted entry. For 0.1, it was a duplicate that a door had let through, until the other
    /// entry was undone. The remaining scans keep their outcomes as answers, so that no conflict or visitor is added.
    /// </summary>
    private static void AdmitConflicts(List<LoggedScan> history, List<LoggedScan> scans)
    {
        var undone = history.Where(scan => scan.Type == ScanType.Undo).Select(undo => undo.Related).ToHashSet();
        foreach (var scan in scans.Where(scan => scan is { Outcome: ScanOutcome.Duplicate, WasLetThrough: true }))
        {
            if (scan.Displaced is not null || !undone.Contains(scan.First?.EventId))
            {
                scan.Answer = ScanAnswer.Admitted;
            }
        }
    }

    /// <summary>
    /// 0.1 undid only the latest entry or exit, and logged other undos without effect. An undo that names its target
    /// now always takes effect, so these lose it, as a rejected undo does.
    /// </summary>
    private static void DetachIneffectiveUndos(List<LoggedScan> history)
    {
        foreach (var undo in history.Where(scan => scan is { Type: ScanType.Undo, Outcome: ScanOutcome.Unchanged }))
        {
            var wasCounted = history.Exists(scan =>
                scan.Id == undo.Related && scan.Outcome is ScanOutcome.First or ScanOutcome.Left
            );
            if (wasCounted && !history.Exists(scan => scan.Displaced?.EventId == undo.Related))
            {
                undo.Related = null;
            }
        }
    }

    /// <summary>
    /// The conflict is now always the later of two entries. If the earlier one arrived after the exit, 0.1 named that
    /// one instead, and its resolution must follow.
    /// </summary>
    private static void MoveResolutions(List<LoggedScan> history)
    {
        foreach (var resolution in history.Where(scan => scan.Type == ScanType.Resolution))
        {
            var entry = history.Find(scan => scan.Id == resolution.Related);
            if (entry is { Outcome: ScanOutcome.Duplicate, First: { } first } && entry.Time < first.Time)
            {
                resolution.Related = first.EventId;
            }
        }
    }

    private static ScanAnswer FromOutcome(ScanOutcome outcome) =>
        outcome switch
        {
            ScanOutcome.First => ScanAnswer.Admitted,
            ScanOutcome.Duplicate => ScanAnswer.Duplicate,
            ScanOutcome.Unknown => ScanAnswer.Unknown,
            ScanOutcome.Foreign => ScanAnswer.Foreign,
            ScanOutcome.Expired => ScanAnswer.Expired,
            ScanOutcome.Early => ScanAnswer.Early,
            ScanOutcome.Revoked => ScanAnswer.Revoked,
            ScanOutcome.Left => ScanAnswer.Left,
            ScanOutcome.Absent => ScanAnswer.Absent,
            ScanOutcome.Forged => ScanAnswer.Forged,
            _ => ScanAnswer.Unconfirmed,
        };
}
