namespace Actors.Notifications;

/// <summary>Converts urgencies to and from their names in RFC 8030, section 5.3.</summary>
public static class UrgencyNames
{
    public static string ToText(this Urgency urgency) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(urgency.ToString());

    public static Urgency Parse(string text) =>
        Enum.Parse<Urgency>(text.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);
}
