namespace Actors.Tallying.Attendees;

/// <summary>What staff can do about a <see cref="ReadinessFinding"/>.</summary>
/// <param name="Page">The console page for it, relative to the event's page.</param>
/// <param name="Form">The form that the console can show in place, instead of a link to the page.</param>
/// <param name="Subject">The ID of the zone or ticket type that the form edits, or null.</param>
public sealed record Remedy(string Label, string Page, RemedyForm Form = RemedyForm.None, string? Subject = null)
{
    public const string MovePage = "move";
    public const string RulesPage = "rules";
    public const string SettingsPage = "settings";
    public const string TicketsPage = "tickets";
    public const string SignUpPage = "sign-up";

    public static Remedy EditType(Language language, string type) =>
        new(language.L("Edit the ticket type"), RulesPage, RemedyForm.TicketType, type);

    internal static Remedy EditZone(Language language, Zone zone) =>
        new(language.L("Edit the zone"), RulesPage, RemedyForm.Zone, zone.Id);
}
