namespace Actors.Api.StaffConsole.Administration;

/// <summary>A group of settings on the configuration page.</summary>
/// <param name="Module">The module without which the group is hidden, or null.</param>
internal sealed record SettingTopic(
    LocalizableText Title,
    LocalizableText Explanation,
    ProductModule? Module,
    IReadOnlyList<SettingText> Settings
);
