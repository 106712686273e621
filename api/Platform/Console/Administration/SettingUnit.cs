namespace Actors.Api.StaffConsole.Administration;

/// <summary>What a setting's value means, where its form does not show it.</summary>
public enum SettingUnit
{
    None,
    Bytes,
    Seconds,
    Hours,
    Days,
    Fraction,
    Language,

    /// <summary>A cron expression.</summary>
    Schedule,
}
