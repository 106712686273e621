using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Gives new cards the balance that a file states. From then on, only doors and staff change it.</summary>
internal static class BalanceColumn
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

    public static void Apply(PersonRow row, ImportTable table, EntryRules rules)
    {
        var cell = table.GetCell(row.Result.Source, AttendeeFields.EntriesLeft);
        if (cell.Length == 0 || IsSeasonPass(row.Type))
        {
            return;
        }

        if (row.ExistingCertificate is not null)
        {
            row.Result = row.Result.WarnIfProblem(s_kept);
            return;
        }

        var main = rules.GetZone(Zone.MainId);
        var (policy, allowance) = row.Type is { Policy: { } own } type ? (own, type.Max) : (main.Policy, main.Max);
        if (ImportTable.ReadCount(cell, Zone.MaxEntries) is not { } left)
        {
            row.Result = row.Result.RejectIfProblem(s_invalid);
        }
        else if (allowance is { } max)
        {
            row.OpeningEntries = left - max;
            row.Result = row.Result with { Changes = [new(AttendeeFields.EntriesLeft.Label, $"{max}", $"{left}")] };
        }
        else if (policy != EntryPolicy.Once || left != 1)
        {
            // A warning would not do, because a later import cannot add the balance.
            row.Result = row.Result.RejectIfProblem(s_notCounted);
        }
    }

    private static bool IsSeasonPass(TicketType? type) =>
        type is not null && PassPreset.SuggestAllowance(type).Policy is EntryPolicy.Unlimited or EntryPolicy.Daily;
}
