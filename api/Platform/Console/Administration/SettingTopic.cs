namespace Actors.Api.StaffConsole.Administration;

/// <summary>A group of settings on the configuration page.</summary>
public sealed record SettingTopic(
    LocalizableText Title,
    LocalizableText Explanation,
    IReadOnlyList<SettingText> Settings
);
