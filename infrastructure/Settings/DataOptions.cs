namespace Actors.Settings;

/// <summary>The location of persistent data on this machine.</summary>
[PerProcess]
public sealed class DataOptions : ISettings
{
    public static string Section => "Data";

    /// <summary>Folder of the embedded database, uploaded files and keys. Default: ./data.</summary>
    [NotSecret]
    public string Path { get; set; } = "./data";

    public string FullPath => System.IO.Path.GetFullPath(Path);

    public IEnumerable<string> Validate() =>
        Path.Contains('\0', StringComparison.Ordinal) ? ["Data:Path is not a path."] : [];
}
