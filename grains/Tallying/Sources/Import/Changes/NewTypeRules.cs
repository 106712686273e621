namespace Actors.Tallying.Sources;

/// <summary>Decides which ticket types an import creates.</summary>
internal static class NewTypeRules
{
    /// <summary>Returns the types that the campaign lacks, as far as it has room for them.</summary>
    public static TicketType[] ListTypesToAdd(PlanDraft draft)
    {
        var existing = draft.Known.Rules.GetCurrent().Types;
        return
        [
            .. draft
                .Rows.Where(row => row.IsImported)
                .Select(row => row.Type)
                .OfType<TicketType>()
                .ExceptBy(existing.Select(type => type.Id), type => type.Id)
                .Take(EntryRules.MaxTypes - existing.Length),
        ];
    }

    public static IEnumerable<PlannedRow> WarnIfNoRoom(PlanDraft draft)
    {
        var listed = draft
            .Known.Rules.GetCurrent()
            .Types.Concat(ListTypesToAdd(draft))
            .Select(type => type.Id)
            .ToHashSet();
        return draft
            .Rows.Where(row => row is { IsImported: true, Type: { } type } && !listed.Contains(type.Id))
            .Select(row => row.Warn(AttendeeRowProblems.TicketTypeNotCreated));
    }
}
