namespace Actors.Settings;

/// <summary>The configuration source of a setting.</summary>
/// <param name="Name">The file path, environment variable or command-line argument.</param>
public sealed record SettingSource(SettingSourceKind Kind, string Name);
