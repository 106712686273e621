namespace Actors.SystemKit;

/// <summary>Locates PostgreSQL's executables.</summary>
internal static class PostgresPrograms
{
    /// <summary>Searches the PATH, then Debian's PostgreSQL folders, newest version first.</summary>
    public static string Find(string program)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(':')
            .Concat(
                Directory.Exists("/usr/lib/postgresql")
                    ? Directory
                        .GetDirectories("/usr/lib/postgresql")
                        .OrderDescending(StringComparer.Ordinal)
                        .Select(version => Path.Combine(version, "bin"))
                    : []
            );
        return folders.Select(folder => Path.Combine(folder, program)).FirstOrDefault(File.Exists)
            ?? throw new InvalidOperationException($"{program} is missing: install Debian's package postgresql.");
    }
}
