namespace Actors.Permits;

/// <summary>A kind of permit, such as a parking permit or a terrace.</summary>
/// <param name="Id">What its permits refer to, of lower-case letters and digits. It survives a renaming.</param>
public sealed record PermitKind(string Id, string Name)
{
    /// <summary>The usual length in months, or null.</summary>
    public int? Months { get; init; }

    /// <summary>The usual length in days, including the first and the last, or null.</summary>
    public int? Days { get; init; }

    /// <summary>Whether a permit that is given no last day is valid until it is withdrawn.</summary>
    public bool HasNoEnd { get; init; }

    /// <summary>What the reminder says about renewing, or null for the office's general text.</summary>
    public string? ReminderText { get; init; }

    /// <summary>Whether staff have removed the kind. Its permits keep it, and no others can get it.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>Returns whether staff can give a permit this kind.</summary>
    public bool IsOffered() => !IsRemoved && Id != DossierKind.Id;

    /// <summary>Returns the last day of a term of the usual length, or null if the kind has none.</summary>
    public DateOnly? FindEnd(DateOnly? starts) =>
        (this, starts) switch
        {
            ({ HasNoEnd: true }, _) => PermitTerm.NoEnd,
            (_, null or { Year: > PermitRequestRules.MaxYear }) => null,
            ({ Months: { } months }, { } first) => GetDayBeforeAnniversary(first, months),
            ({ Days: { } days }, { } first) => first.AddDays(days - 1),
            _ => null,
        };

    /// <summary>A month from 31 January has no anniversary, and includes the last day of February.</summary>
    private static DateOnly GetDayBeforeAnniversary(DateOnly first, int months)
    {
        var anniversary = first.AddMonths(months);
        return anniversary.Day == first.Day ? anniversary.AddDays(-1) : anniversary;
    }
}
