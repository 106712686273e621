namespace Actors.Api.StaffConsole.Tallying.Attendees;

/// <summary>The addresses of the names behind a figure. Pass the query that the figure was counted with.</summary>
internal static class FigureLinks
{
    public static string ToAttendees(string slug, string status, DateOnly? day, Guid? sessionId) =>
        AddQuery(
            $"/console/campaigns/{Uri.EscapeDataString(slug)}/people",
            ("status", status),
            ("day", day is { } date ? AttendeeQuery.FormatDay(date) : null),
            ("sessionId", sessionId?.ToString())
        );

    public static string ToRoll(string slug, RollQuery roll) =>
        AddQuery(
            $"/console/campaigns/{Uri.EscapeDataString(slug)}/roll",
            ("zone", roll.Zone == Zone.MainId ? null : roll.Zone),
            ("state", roll.State),
            ("type", roll.Type)
        );

    /// <summary>Returns the address of the latest refused scans.</summary>
    public static string ToRefusals(string slug) =>
        AddQuery($"/console/campaigns/{Uri.EscapeDataString(slug)}", ("refused", "true"));

    public static string ToPdf(string slug, RollQuery roll, IEnumerable<string> detailKeys, Language language) =>
        AddQuery(
            $"/api/campaigns/{Uri.EscapeDataString(slug)}/zones/{Uri.EscapeDataString(roll.Zone)}/roll.pdf",
            [
                ("state", roll.State),
                ("type", roll.Type),
                ("day", roll.Day),
                ("sessionId", roll.SessionId?.ToString()),
                ("language", language.Code),
                .. detailKeys.Select(key => ("details", key)),
            ]
        );

    private static string AddQuery(string path, params (string Name, string? Value)[] parameters)
    {
        var used = parameters.Where(parameter => !string.IsNullOrEmpty(parameter.Value));
        return path
            + QueryString.Create(used.Select(parameter => KeyValuePair.Create(parameter.Name, parameter.Value)));
    }
}
