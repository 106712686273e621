namespace Actors.SystemKit;

/// <summary>The programs that are started: those that were built with whoever asks, or those that <c>ACTORS_PROGRAMS</c> names.</summary>
public static class Programs
{
    public const string Api = "Actors.Api";
    public const string Silo = "Actors.Silo";

    /// <summary>A folder with <c>Actors.Api/release</c> and <c>Actors.Silo/release</c>, such as <c>artifacts/publish</c>; null for what was built.</summary>
    private static readonly string? s_published = Environment.GetEnvironmentVariable("ACTORS_PROGRAMS");

    /// <summary>Where a program lies.</summary>
    public static string PathOf(string program)
    {
        // artifacts/bin/<test project>/<configuration>/ lies beside artifacts/bin/<program>/<configuration>/
        var here = new DirectoryInfo(AppContext.BaseDirectory.TrimEnd(Path.DirectorySeparatorChar));
        return s_published is null
            ? Path.Combine(here.Parent!.Parent!.FullName, program, here.Name, $"{program}.dll")
            : Path.Combine(Path.GetFullPath(s_published), program, "release", $"{program}.dll");
    }
}
