namespace Actors;

/// <summary>The key of a monthly work permit report.</summary>
/// <param name="Month">The first day of the month.</param>
public readonly record struct ReportKey(string Group, DateOnly Month)
{
    private const string MonthFormat = "yyyy-MM";

    /// <summary>Parses a grain id of the form <c>{yyyy-MM}:{group}</c>.</summary>
    public static ReportKey Parse(string id) =>
        new(
            id[(MonthFormat.Length + 1)..],
            DateOnly.ParseExact(id.AsSpan(0, MonthFormat.Length), MonthFormat, CultureInfo.InvariantCulture)
        );

    public override string ToString() =>
        $"permit-report:{Month.ToString(MonthFormat, CultureInfo.InvariantCulture)}:{Group}";
}
