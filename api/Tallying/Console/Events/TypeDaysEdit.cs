using Actors.Api.StaffConsole.Components;

namespace Actors.Api.StaffConsole.Tallying.Events;

/// <summary>Lets a grid of days save only the ticket types that it changes.</summary>
/// <param name="stored">The rules when the grid was filled.</param>
internal sealed class TypeDaysEdit(EntryRules stored)
{
    private readonly FormEdit<Dictionary<string, DateOnly[]>> _edit = new(ListDays(stored), ListDays(stored));

    /// <summary>Returns the rows, with the current days of the types that they leave as they were.</summary>
    /// <exception cref="ProblemException">A changed type was given other days elsewhere.</exception>
    public TypeDaysRow[] Merge(IReadOnlyList<TypeDaysRow> rows, EntryRules current)
    {
        var entered = rows.ToDictionary(row => row.Type.Id, row => row.Days.Order().ToArray(), StringComparer.Ordinal);
        var days = _edit.Merge(entered, ListDays(current));
        var kept = rows.Where(row => days.ContainsKey(row.Type.Id));
        return [.. kept.Select(row => new TypeDaysRow(row.Type, days[row.Type.Id]))];
    }

    private static Dictionary<string, DateOnly[]> ListDays(EntryRules rules)
    {
        var typeDays = new TypeDays(rules);
        return rules.Types.ToDictionary(
            type => type.Id,
            type => typeDays.GetCurrent(type).Order().ToArray(),
            StringComparer.Ordinal
        );
    }
}
