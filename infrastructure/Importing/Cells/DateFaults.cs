namespace Actors.Importing;

/// <summary>Explains a <see cref="DateFault"/> in the same words for every import.</summary>
public static class DateFaults
{
    public const string InvalidCode = "date_invalid";
    private const string OrderUnknownCode = "date_order_unknown";

    /// <summary>Returns the reason for refusing a row, or null for <see cref="DateFault.None"/>.</summary>
    /// <param name="cell">The cell as it may be shown.</param>
    public static ImportProblem? ToProblem(this DateFault fault, string cell) =>
        fault is DateFault.None
            ? null
            : new(
                fault is DateFault.OrderUnknown ? OrderUnknownCode : InvalidCode,
                Describe(fault, ColumnText.Truncate(cell))
            );

    private static LocalizableText Describe(DateFault fault, string value) =>
        fault switch
        {
            DateFault.Number => Translatable(
                "“{value}” is a number, not a date. In the spreadsheet, format its column as dates.",
                value
            ),
            DateFault.OrderUnknown => Translatable(
                "Choose whether the day or the month comes first in dates such as “{value}”.",
                value
            ),
            DateFault.OtherOrder => Translatable(
                "“{value}” has the day and the month in the other order. Write it like 2027-12-31.",
                value
            ),
            DateFault.NoSuchDay => Translatable("“{value}” is a day that does not exist.", value),
            DateFault.NotATime => Translatable("The time in “{value}” cannot be read. Write it like 18:30.", value),
            DateFault.Before1970 => Translatable("“{value}” is before 1970. Check the year.", value),
            _ => Translatable("“{value}” is not a date. Write it like 2027-12-31.", value),
        };
}
