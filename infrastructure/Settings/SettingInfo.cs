namespace Actors.Settings;

/// <summary>A setting and the value that is in effect.</summary>
/// <param name="Value">The value, with anything that may be secret masked. Null if the setting has no value.</param>
/// <param name="Sources">
/// Where the value was configured. Empty if it is the default. A setting whose value is a list can have several
/// sources.
/// </param>
public sealed record SettingInfo(string Name, string? Value, IReadOnlyList<SettingSource> Sources);
