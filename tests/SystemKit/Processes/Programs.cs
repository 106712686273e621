namespace Actors.SystemKit;

/// <summary>
/// Locates the API and silo programs to test. They come from the folder named by the <c>ACTORS_PROGRAMS</c> environment
/// variable if it is set, and otherwise from the build output.
/// </summary>
public static class Programs
{
    public const string Api = "Actors.Api";
    public const string Silo = "Actors.Silo";

    /// <summary>
    /// The value of <c>ACTORS_PROGRAMS</c>: a folder such as <c>artifacts/publish</c> that contains
    /// <c>Actors.Api/release</c> and <c>Actors.Silo/release</c>. If null, the build output is used.
    /// </summary>
    private static readonly string? s_publishFolder = Environment.GetEnvironmentVariable("ACTORS_PROGRAMS");

    /// <summary>Returns the path of a program's assembly.</summary>
    public static string PathOf(string program)
    {
        // artifacts/bin/<test project>/<configuration>/ is next to artifacts/bin/<program>/<configuration>/.
        var here = new DirectoryInfo(AppContext.BaseDirectory.TrimEnd(Path.DirectorySeparatorChar));
        return s_publishFolder is null
            ? Path.Combine(here.Parent!.Parent!.FullName, program, here.Name, $"{program}.dll")
            : Path.Combine(Path.GetFullPath(s_publishFolder), program, "release", $"{program}.dll");
    }
}
