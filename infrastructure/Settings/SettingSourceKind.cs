namespace Actors.Settings;

/// <summary>The kinds of configuration source. The numbers are stored: never renumber them.</summary>
public enum SettingSourceKind
{
    Program = 0,
    File = 1,
    Environment = 2,
    CommandLine = 3,
}
