namespace Actors.Settings;

/// <summary>The kinds of configuration source.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum SettingSourceKind
{
    /// <summary>Any other source, such as a default that the program sets in memory.</summary>
    Program = 0,
    File = 1,
    Environment = 2,
    CommandLine = 3,
}
