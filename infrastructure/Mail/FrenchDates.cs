namespace Actors.Mail;

/// <summary>French day and month names, which the runtime lacks because it uses InvariantGlobalization.</summary>
public static class FrenchDates
{
    private static readonly string[] s_days = ["dimanche", "lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi"];

    private static readonly string[] s_months =
    [
        "janvier",
        "février",
        "mars",
        "avril",
        "mai",
        "juin",
        "juillet",
        "août",
        "septembre",
        "octobre",
        "novembre",
        "décembre",
    ];

    public static string GetDayName(DayOfWeek day) => s_days[(int)day];

    public static string GetMonthName(int month) => s_months[month - 1];
}
