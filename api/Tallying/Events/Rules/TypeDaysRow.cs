namespace Actors.Api.Tallying.Events;

/// <summary>A ticket type and the days that staff are choosing for it.</summary>
public sealed class TypeDaysRow(TicketType type, IEnumerable<DateOnly> days)
{
    public TicketType Type { get; } = type;

    public ImmutableHashSet<DateOnly> Days { get; set; } = [.. days];

    internal static TypeDaysRow[] Suggest(EntryRules rules, IEnumerable<TicketType> types)
    {
        var typeDays = new TypeDays(rules);
        return [.. types.Select(known => new TypeDaysRow(known, typeDays.Suggest(known)))];
    }

    /// <summary>Returns the type as it is in the current rules, but with the chosen days.</summary>
    /// <exception cref="ProblemException">The type would lose all its days, or the dates have changed.</exception>
    internal TicketType ToType(EntryRules rules, TimeOnly dayEnds)
    {
        var typeDays = new TypeDays(rules);
        var current = rules.FindType(Type.Id) ?? Type;
        if (!Days.IsSubsetOf(typeDays.Days))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("The event’s dates have changed. Close this form and open it again.")
            );
        }

        if (Days.IsEmpty && typeDays.GetCurrent(current).Length > 0)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("Tick at least one day for “{type}”.", current.Name ?? current.Id)
            );
        }

        return typeDays.Assign(current, Days, dayEnds);
    }
}
