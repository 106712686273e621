namespace Actors.SystemKit;

/// <summary>
/// Locates the programs under test: those built with the calling project, or those in <c>ACTORS_PROGRAMS</c>.
/// </summary>
public static class Programs
{
    public const string Api = "Actors.Api";
    public const string Silo = "Actors.Silo";

    /// <summary>
    /// A folder with <c>Actors.Api/release</c> and <c>Actors.Silo/release</c>, such as <c>artifacts/publish</c>. Null
    /// selects the build output.
    /// </summary>
    private static readonly string? s_published = Environment.GetEnvironmentVariable("ACTORS_PROGRAMS");

    /// <summary>Returns the path of a program's assembly.</summary>
    public static string PathOf(string program)
    {
        // artifacts/bin/<test project>/<configuration>/ is next to artifacts/bin/<program>/<configuration>/.
        var here = new DirectoryInfo(AppContext.BaseDirectory.TrimEnd(Path.DirectorySeparatorChar));
        return s_published is null
            ? Path.Combine(here.Parent!.Parent!.FullName, program, here.Name, $"{program}.dll")
            : Path.Combine(Path.GetFullPath(s_published), program, "release", $"{program}.dll");
    }
}
