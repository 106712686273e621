using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reconciles the last day in a file with the period of a pass's type.</summary>
internal static class PassEndRules
{
    private static readonly ImportProblem s_kept = new(
        "end_kept",
        Translatable(
            "The last day stays, because an empty cell does not lift the period of this type of pass. "
                + "Enter a date, or “never” for no end."
        )
    );

    private static readonly ImportProblem s_restarted = new(
        "period_restarted",
        Translatable(
            "A new type or first day starts the period of the pass again. Import the file once more to remove its end."
        )
    );

    public static IEnumerable<PlannedRow> WarnIfEndDiffers(PlanDraft draft) =>
        draft.Table.Columns[AttendeeFields.ValidityEnd] == 0
            ? []
            : draft
                .Rows.Where(row => row is { IsImported: true, SessionId: null, Incoming.RepeatsEnd: false })
                .Select(row => row.Warn(FindWarning(row)));

    /// <summary>For a pass, an empty end stands for the period of its type, and not for "no end".</summary>
    public static bool LeavesEndToPeriod(PlannedRow row) =>
        row is { Incoming: { ValidityEnd: null, IsEndless: false }, Type: { ValidFor: not null } type }
        && type.Id == row.Ticket?.Type;

    /// <summary>Returns the state that keeps a new pass from getting the period of its type, or null.</summary>
    public static Pass? FindEndlessPass(PlannedRow row) =>
        row is { Ticket: null, Incoming.IsEndless: true, Type.ValidFor: not null }
            ? new Pass([], row.OpeningEntries)
            : null;

    /// <summary>Returns whether a row states an end where a period has set one, which is no edit by staff.</summary>
    public static bool ReplacesPeriod(PlannedRow row) =>
        (row.Incoming.ValidityEnd is not null || row.Incoming.IsEndless)
        && row.Ticket?.Pass is { End: not null, StatedEnd: null } pass
        && !pass.Extensions.Any(extension => !extension.IsUndone && extension.ValidityEnd == pass.End);

    private static ImportProblem? FindWarning(PlannedRow row)
    {
        if (row.Ticket is not { SessionId: null } ticket || row.Type is not { ValidFor: not null } type)
        {
            return null;
        }

        var followsPeriod = ticket.Pass is { End: not null, StatedEnd: null };
        if (row.Incoming.IsEndless)
        {
            var edit = row.ToEdit();
            var isNewStart = followsPeriod && edit.Validity!.Start != ticket.ValidityStart;
            return edit.Validity!.End is null && (type.Id != ticket.Type || isNewStart) ? s_restarted : null;
        }

        // An empty cell agrees with the period, unless an export had written its last day there.
        var differs = ticket.ValidityEnd is not null && (!followsPeriod || row.Incoming.ExportedTicket is not null);
        return differs && LeavesEndToPeriod(row) ? s_kept : null;
    }
}
