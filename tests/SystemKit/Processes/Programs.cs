namespace Actors.SystemKit;

/// <summary>
/// Locates the built API and silo programs. It uses the build output, unless the <c>ACTORS_PROGRAMS</c> environment
/// variable names another folder.
/// </summary>
public static class Programs
{
    public const string Api = "Actors.Api";
    public const string Silo = "Actors.Silo";
    public const string Bench = "Actors.Bench";
    public const string Tour = "Actors.Tour";

    /// <summary>
    /// The value of <c>ACTORS_PROGRAMS</c>: a folder such as <c>artifacts/publish</c> that contains
    /// <c>Actors.Api/release</c> and <c>Actors.Silo/release</c>. If null, the build output is used.
    /// </summary>
    private static readonly string? s_publishFolder = Environment.GetEnvironmentVariable("ACTORS_PROGRAMS");

    /// <summary>Returns the path of a program's assembly.</summary>
    /// <param name="publishFolder">A folder to use instead of <c>ACTORS_PROGRAMS</c>.</param>
    public static string GetAssemblyPath(string program, string? publishFolder = null)
    {
        publishFolder ??= s_publishFolder;

        // artifacts/bin/<test project>/<configuration>/ is next to artifacts/bin/<program>/<configuration>/.
        var here = new DirectoryInfo(AppContext.BaseDirectory.TrimEnd(Path.DirectorySeparatorChar));
        return publishFolder is null
            ? Path.Combine(here.Parent!.Parent!.FullName, program, here.Name, $"{program}.dll")
            : Path.Combine(Path.GetFullPath(publishFolder), program, "release", $"{program}.dll");
    }
}
