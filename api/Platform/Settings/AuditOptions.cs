namespace Actors.Api.Settings;

/// <summary>The settings of the audit log.</summary>
internal sealed class AuditOptions : ISettings
{
    public static string Section => "Audit";

    /// <summary>
    /// How long audit events are retained. If set, it overrides the period chosen in the console. Default: 180 days.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan Retention { get; set; } = TimeSpan.FromDays(180);
}
