namespace Actors.SystemKit;

/// <summary>Skips a test whose prerequisites are missing, or fails it if <c>CI=true</c>.</summary>
public static class Prerequisites
{
    /// <summary>
    /// The prefix of an exception message that makes xUnit report the test as skipped (Xunit.v3.DynamicSkipToken).
    /// </summary>
    private const string SkipMessagePrefix = "$XunitDynamicSkip$";

    private static readonly PrerequisiteRow[] s_rows =
    [
        .. File.ReadLines(Repository.PathOf("tests/prerequisites.txt"))
            .Where(line => line.Length > 0 && !line.StartsWith('#'))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Select(columns => new PrerequisiteRow(
                columns[0],
                Enum.Parse<Prerequisite>(columns[1], ignoreCase: true),
                columns[2],
                columns[3]
            )),
    ];

    /// <summary>
    /// Skips the test if a prerequisite is missing, or fails it in CI. Call this from a test, or from its class's
    /// constructor or <c>InitializeAsync</c>.
    /// </summary>
    /// <remarks>
    /// Do not call this while a shared fixture starts, because xUnit reports a skip there as a failure. A fixture
    /// should check <see cref="AreMet"/> when it starts, and call this method when a test uses it.
    /// </remarks>
    public static void Require(params Prerequisite[] prerequisites)
    {
        if (FindSkipReason(prerequisites) is { } reason)
        {
            var isCi = string.Equals(
                Environment.GetEnvironmentVariable("CI"),
                "true",
                StringComparison.OrdinalIgnoreCase
            );
            throw new InvalidOperationException(isCi ? reason : SkipMessagePrefix + reason);
        }
    }

    /// <summary>
    /// Requires Linux, for helpers that use bash, signals or <c>/proc</c>. Every other prerequisite implies Linux.
    /// </summary>
    public static void RequireLinux() => Require();

    public static bool AreMet(params Prerequisite[] prerequisites) => FindSkipReason(prerequisites) is null;

    private static string? FindSkipReason(Prerequisite[] prerequisites)
    {
        if (!OperatingSystem.IsLinux())
        {
            return "This test needs Linux.";
        }

        var missing = s_rows.FirstOrDefault(row =>
            prerequisites.Contains(row.Name) && !row.Probe.Split('|').Any(IsInstalled)
        );
        if (missing is not null)
        {
            return missing.Package is "-"
                ? $"This test needs {missing.Probe.Replace("|", " or ", StringComparison.Ordinal)} on the PATH."
                : $"This test needs the package {missing.Package}. Run tests/install-prerequisites.sh {missing.Level}.";
        }

        return prerequisites.Contains(Prerequisite.Root) && !Environment.IsPrivilegedProcess
            ? "This test needs root."
            : null;
    }

    private static bool IsInstalled(string probe)
    {
        if (!Path.IsPathRooted(probe))
        {
            var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
            return folders.Any(folder => File.Exists(Path.Combine(folder, probe)));
        }

        IEnumerable<string> matches = ["/"];
        foreach (var part in probe.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            matches = matches
                .Where(Directory.Exists)
                .SelectMany(folder => Directory.EnumerateFileSystemEntries(folder, part));
        }

        return matches.Any();
    }

    private sealed record PrerequisiteRow(string Level, Prerequisite Name, string Probe, string Package);
}
