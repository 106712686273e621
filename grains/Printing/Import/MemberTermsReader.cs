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

    private static readonly string[] s_endlessWords = Array.ConvertAll(
        (
            "never, unlimited, indefinite, permanent, lifetime, no expiry, jamais, illimité, illimitée, aucune, nie, "
            + "unbefristet, unbegrenzt, nunca, indefinido, indefinida, бессрочно, бессрочный, غير محدد"
        ).Split(','),
        NameKey.From
    );

    /// <summary>The limits whose column has a number that consists of digits only.</summary>
    private readonly ImportField[] _withoutDecimals = Array.FindAll(s_limits, limit =>
        table.Rows.Any(row => table.GetCell(row, limit) is [_, ..] cell && cell.All(char.IsAsciiDigit))
    );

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

        if (GetLastDayText(row) is not { } text || ParseDay(text) is not null)
        {
            return null;
        }

        return
            table.Dates is DateOrder.Unknown
            && (ParseDay(text, DateOrder.DayFirst) ?? ParseDay(text, DateOrder.MonthFirst)) is not null
            ? new("date_order_unknown", Translatable("Choose whether the day or the month comes first in the dates."))
            : new("date_invalid", Translatable("“{value}” is not a date. Write the last day like 2027-12-31.", text));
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

    private string? GetLastDayText(SheetRow row) =>
        GetText(row, MemberColumns.LastDay) is { } text && !s_endlessWords.Contains(NameKey.From(text)) ? text : null;

    private int? ReadLimit(SheetRow row, ImportField field)
    {
        if (GetText(row, field) is not { } cell)
        {
            return null;
        }

        // 1.200 can only be twelve hundred sheets, but 1.000 is one sheet in a column that has three decimals.
        var hasThousands =
            cell.Split('.', ',') is [[>= '1' and <= '9', ..] and { Length: <= 3 }, { Length: 3 } last]
            && (last != "000" || _withoutDecimals.Contains(field));
        return ImportTable.ReadCount(hasThousands ? cell.Remove(cell.Length - 4, 1) : cell, MemberTerms.MaxSheets);
    }

    private long? ReadGroup(SheetRow row) => GetText(row, MemberColumns.Group) is { } name ? groups.GetId(name) : null;

    private DateOnly? ReadLastDay(SheetRow row) =>
        GetLastDayText(row) is { } text && ParseDay(text) is { Year: <= MaxYear } day ? day : null;

    /// <summary>A date such as 01/01/2028 needs no order.</summary>
    private DateOnly? ParseDay(string text)
    {
        if (table.Dates is not DateOrder.Unknown)
        {
            return ParseDay(text, table.Dates);
        }

        var dayFirst = ParseDay(text, DateOrder.DayFirst);
        return dayFirst == ParseDay(text, DateOrder.MonthFirst) ? dayFirst : null;
    }

    private DateOnly? ParseDay(string text, DateOrder order) =>
        WrittenDates.Parse(text, order, today.Year + MaxYearsAhead) ?? WrittenDates.ParseNumber(text);
}
