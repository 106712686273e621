namespace Actors.Settings;

/// <summary>An effective setting.</summary>
/// <param name="Value">The value with possible secrets masked, or null if it is not set.</param>
/// <param name="Sources">Where the value came from. Empty for a default. A list can have several sources.</param>
public sealed record SettingInfo(string Name, string? Value, IReadOnlyList<SettingSource> Sources);
