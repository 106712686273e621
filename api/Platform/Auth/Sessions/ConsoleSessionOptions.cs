namespace Actors.Api.Auth;

/// <summary>Settings for console sessions.</summary>
public sealed class ConsoleSessionOptions : ISettings
{
    public static string Section => "Sessions";

    /// <summary>How long a sign-in session lasts without user activity. Default: 30 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "12:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan IdleTimeout { get; set; } = TimeSpan.FromMinutes(30);
}
