namespace Actors.Api.Operations;

/// <summary>The subjects of the platform's findings. A module may use them or add its own.</summary>
public static class StatusSubjects
{
    public const string Processes = "processes";
    public const string Storage = "storage";
    public const string Requests = "requests";
    public const string Clock = "clock";
    public const string Https = "https";
    public const string Queues = "queues";
    public const string Backup = "backup";
    public const string Tokens = "tokens";
    public const string PersonalData = "privacy";
}
