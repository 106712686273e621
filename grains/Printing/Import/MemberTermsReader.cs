using Actors.Importing;

namespace Actors.Printing;

/// <summary>Reads the limits, group and last day of a file's rows, and describes what they change.</summary>
internal sealed class MemberTermsReader(ImportTable table, ImportedGroups groups, DateOnly today)
{
    /// <summary>How far ahead a last day can be if its year has two digits.</summary>
    private const int MaxYearsAhead = 75;

    /// <summary>Library systems write a day such as 9999-12-31 for a membership without an end.</summary>
    private const int MaxYear = 2999;

    private static readonly ImportField[] s_limits = [MemberColumns.MonthlyLimit, MemberColumns.DailyLimit];
    private static readonly ImportField[] s_fields = [MemberColumns.Group, MemberColumns.LastDay, .. s_limits];

    public bool HasColumns => Array.Exists(s_fields, Has);

    /// <summary>Returns why one of a row's cells cannot be read, or null.</summary>
    public ImportProblem? Validate(SheetRow row)
    {
        foreach (var field in s_limits)
        {
            if (GetText(row, field) is { } cell && ReadLimit(row, field) is null)
            {
                var advice = Translatable(
                    "“{value}” is not a number of sheets. Write a whole number such as 1000, or leave the cell empty.",
                    cell
                );
                return new("limit_invalid", advice);
            }
        }

        if (GetText(row, MemberColumns.Group) is { Length: > GroupName.MaxLength })
        {
            return new("too_long", Translatable("A value is longer than {max} characters.", GroupName.MaxLength));
        }

        return ReadDate(row).Fault.ToProblem(table.GetCell(row, MemberColumns.LastDay));
    }

    /// <summary>Returns why a row's group cannot be created, or null. Call it only for rows that are imported.</summary>
    public ImportProblem? ClaimGroup(SheetRow row) =>
        GetText(row, MemberColumns.Group) is { } name && groups.GetId(name) is null
            ? new(
                "groups_too_many",
                Translatable(
                    "There can be at most {max} groups. Check which column is imported as the group.",
                    MemberGroupStore.MaxGroups
                )
            )
            : null;

    /// <summary>Returns a member's terms after the import of a valid row.</summary>
    public StoredTerms Apply(SheetRow row, StoredTerms stored)
    {
        var earlier = stored.AsImported;
        var stated = new MemberTerms(
            Has(MemberColumns.MonthlyLimit) ? ReadLimit(row, MemberColumns.MonthlyLimit) : earlier.Monthly,
            Has(MemberColumns.DailyLimit) ? ReadLimit(row, MemberColumns.DailyLimit) : earlier.Daily,
            Has(MemberColumns.Group) ? ReadGroup(row) : earlier.Group,
            Has(MemberColumns.LastDay) ? ReadLastDay(row) : earlier.LastDay
        );
        return stored.Apply(stated);
    }

    /// <summary>Returns whether a member's limit is 0 without this file saying so.</summary>
    public bool IsBlocked(StoredTerms terms) =>
        terms.Values.Monthly == 0 && !(Has(MemberColumns.MonthlyLimit) && terms.AsImported.Monthly == 0);

    /// <summary>Adds a member's terms to a row's preview, with what changes and which edits are kept.</summary>
    public ImportRow Describe(ImportRow row, StoredTerms old, StoredTerms terms)
    {
        var changes = s_fields
            .Select(field => new ImportChange(field.Label, Show(field, old.Values), Show(field, terms.Values)))
            .Where(change => row.Outcome is not ImportOutcome.New && change.Old != change.New)
            .ToList();
        row = row with
        {
            Details = ImportRow.JoinDetails([
                row.Details,
                .. s_fields.Where(Has).Select(field => Show(field, terms.Values)),
            ]),
            Outcome = changes.Count > 0 ? ImportOutcome.Updated : row.Outcome,
            Changes = row.Changes.AddRange(changes),
        };
        foreach (var field in s_fields.Where(Has))
        {
            // A block has a question and a warning of its own.
            var isBlock = field == MemberColumns.MonthlyLimit && terms.Values.Monthly == 0;
            var kept = Show(field, terms.Values);
            if (!isBlock && kept != Show(field, terms.AsImported))
            {
                var text = Translatable(
                    "{field}: the value that staff set is kept ({value}).",
                    field.Label,
                    kept is "" ? "–" : kept
                );
                row = row.WarnIfProblem(new("edit_kept", text));
            }
        }

        return terms.Values.LastDay < today && terms.Values.LastDay != old.Values.LastDay
            ? row.WarnIfProblem(
                new("last_day_passed", Translatable("The last day has passed, so this member cannot print."))
            )
            : row;
    }

    private bool Has(ImportField field) => table.Columns[field] > 0;

    private string Show(ImportField field, MemberTerms terms) =>
        field switch
        {
            _ when field == MemberColumns.MonthlyLimit => terms.Monthly?.ToString(CultureInfo.InvariantCulture) ?? "",
            _ when field == MemberColumns.DailyLimit => terms.Daily?.ToString(CultureInfo.InvariantCulture) ?? "",
            _ when field == MemberColumns.Group => groups.GetName(terms.Group),
            _ => terms.LastDay?.ToString("O", CultureInfo.InvariantCulture) ?? "",
        };

    /// <summary>Returns a cell's text, or null if it is empty or holds a placeholder such as "n/a".</summary>
    private string? GetText(SheetRow row, ImportField field) =>
        table.GetCell(row, field) is var cell && ImportTable.IsBlank(cell) ? null : cell;

    private int? ReadLimit(SheetRow row, ImportField field) =>
        GetText(row, field) is { } cell ? FormattedNumbers.ReadCount(cell, MemberTerms.MaxSheets) : null;

    private long? ReadGroup(SheetRow row) => GetText(row, MemberColumns.Group) is { } name ? groups.GetId(name) : null;

    private DateOnly? ReadLastDay(SheetRow row) => ReadDate(row).Day is { Year: <= MaxYear } day ? day : null;

    private WrittenDate ReadDate(SheetRow row) =>
        table.ReadDate(row, MemberColumns.LastDay, today.AddYears(MaxYearsAhead));
}
