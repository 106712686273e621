namespace Actors.Api.Tallying.Attendees;

/// <summary>The wording that the register's page, its workbook and the reports share.</summary>
internal static class RegisterTexts
{
    /// <summary>Tells a nameless ticket from its buyer's own, which would otherwise have the same name.</summary>
    public static string GetName(Language language, string name, bool isOfBuyer) =>
        isOfBuyer ? language.L("Booked by {name}", name) : name;

    /// <summary>Returns an empty string if there is nothing to say, as for a date that is still to come.</summary>
    public static string GetStatus(Language language, RegisterStatus status, bool hasBegun) =>
        status switch
        {
            RegisterStatus.CheckedIn => language.P("one attendee in the register", "Checked in"),
            RegisterStatus.Ticked => language.L("Ticked by staff"),
            RegisterStatus.NotArrived when hasBegun => language.P("one attendee in the register", "Not arrived"),
            RegisterStatus.Unknown => language.L("No longer on record"),
            _ => "",
        };

    public static string ExplainDeletedScans(Language language, DateOnly completeFrom) =>
        language.L(
            "Who came is fully on record from {date}. Earlier check-ins and ticks have passed their retention period, and most have been deleted.",
            language.FormatDate(completeFrom)
        );

    public static string ExplainUnidentified(Language language, long count) =>
        language.N(
            "{count} ticket counts as a separate person, because it has no name and email address to link it to other dates.",
            "{count} tickets each count as a separate person, because they have no name and email address to link them to other dates.",
            count
        );
}
