namespace Actors.Importing;

/// <summary>Reads the statuses that the attendance export writes, in every language that has translated them.</summary>
/// <remarks>They count only as values, because "Anwesend" also heads a column about attendance.</remarks>
internal static class ExportedStatuses
{
    private const string Context = "attendee status";

    private static readonly (string English, RowStatus Status)[] s_statuses =
    [
        ("Expected", RowStatus.Valid),
        ("Inside", RowStatus.Valid),
        ("Left", RowStatus.Valid),
        ("Blocked", RowStatus.OnHold),
        ("Ticket revoked", RowStatus.Cancelled),
    ];

    /// <summary>Returns the meaning of a value that is exactly as an export has it, or null.</summary>
    public static RowStatus? Read(string value)
    {
        foreach (var (english, status) in s_statuses)
        {
            if (Languages.All.Any(language => language.P(Context, english) == value))
            {
                return status;
            }
        }

        return null;
    }
}
