using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Gives new cards the balance that a file states. From then on, only doors and staff change it.</summary>
internal static class BalanceRules
{
    private static readonly ImportProblem s_invalid = new(
        "balance_invalid",
        Translatable("The entries left must be a whole number from 0 to {max}.", Zone.MaxEntries)
    );

    private static readonly ImportProblem s_notCounted = new(
        "balance_not_counted",
        Translatable("Give this ticket type a number of entries in the entry rules first, or leave the balance empty.")
    );

    private static readonly ImportProblem s_kept = new(
        "balance_kept",
        Translatable("This card already exists, so it keeps the balance that it has here.")
    );

    /// <summary>An export lists every balance, and the plan cannot tell which of them were edited.</summary>
    private static readonly ImportProblem s_keptInExport = new(
        s_kept.Code,
        Translatable("Cards keep the balance that they have here. To change one, top it up or deduct entries.")
    )
    {
        IsAboutFile = true,
    };

    public static IEnumerable<PlannedRow> SetOpeningBalances(PlanDraft draft) =>
        draft.Table.Columns[AttendeeFields.EntriesLeft] == 0
            ? []
            : draft
                .Rows.Where(row => row.IsImported)
                .Select(row => SetBalance(row, draft.Table, draft.Known.Rules.GetCurrent()));

    private static PlannedRow SetBalance(PlannedRow row, ImportTable table, EntryRules rules)
    {
        var cell = table.GetCell(row.Result.Source, AttendeeFields.EntriesLeft);
        if (cell.Length == 0 || IsSeasonPass(row.Type))
        {
            return row;
        }

        if (row.Ticket is not null)
        {
            return row.Warn(row.Incoming.ExportedTicket is null ? s_kept : s_keptInExport);
        }

        var main = rules.GetZone(Zone.MainId);
        var (policy, allowance) = row.Type is { Policy: { } own } type ? (own, type.Max) : (main.Policy, main.Max);
        if (FormattedNumbers.ReadCount(cell, Zone.MaxEntries) is not { } left)
        {
            return row.Refuse(s_invalid);
        }

        if (allowance is { } max)
        {
            var change = new ImportChange(AttendeeFields.EntriesLeft.Label, $"{max}", $"{left}");
            return row with { OpeningEntries = left - max, Result = row.Result with { Changes = [change] } };
        }

        // A warning would not do, because a later import cannot add the balance.
        return policy == EntryPolicy.Once && left == 1 ? row : row.Refuse(s_notCounted);
    }

    public static bool IsSeasonPass(TicketType? type) =>
        type is not null
        && PassPreset.SuggestAllowance(type).Policy
            is EntryPolicy.Unlimited
                or EntryPolicy.Daily
                or EntryPolicy.Weekly
                or EntryPolicy.Monthly;
}
