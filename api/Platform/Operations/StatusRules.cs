namespace Actors.Api.Operations;

/// <summary>Detects problems in a status report and suggests remedies.</summary>
internal static class StatusRules
{
    /// <summary>The subject of findings about processes. The following constants are the other subjects.</summary>
    public const string Processes = "processes";
    public const string Storage = "storage";
    public const string Queues = "queues";
    public const string Backup = "backup";
    public const string PersonalData = "privacy";

    /// <summary>Returns the path of the console page that deals with a finding about an event, or null.</summary>
    public static string? FindEventPage(Finding finding) =>
        finding.Detail is { } path && path.StartsWith("/console/", StringComparison.Ordinal) ? path : null;
}
