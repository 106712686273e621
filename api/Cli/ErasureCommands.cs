using System.CommandLine;
using Actors.Privacy;

namespace Actors.Api.Cli;

/// <summary>Implements <c>actors erasures FILE</c>, and the parts of <c>restore</c> that concern erasures.</summary>
internal static class ErasureCommands
{
    private const string StandardOutputArgument = "-";

    private static readonly Argument<string> s_fileArgument = new("file")
    {
        Description = "The file to write or replace, or - for standard output.",
    };

    public static Command Erasures { get; } =
        new(
            "erasures",
            "Write the list of erasures for 'restore --erasures'. It has hashes of addresses: keep it private."
        )
        {
            s_fileArgument,
        };

    public static Option<string> ErasuresOption { get; } =
        new("--erasures") { Description = "A file from the 'erasures' command. Its erasures are applied again." };

    public static async Task<int> RunAsync(ParseResult parsed, IServiceProvider services)
    {
        var path = parsed.GetRequiredValue(s_fileArgument);
        var isStream = path == StandardOutputArgument;
        if (!isStream && (path.Length == 0 || !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path)))))
        {
            return Exit.WithMessage(Exit.InvalidUsage, $"The folder for '{path}' does not exist.");
        }

        var exporter = ActivatorUtilities.CreateInstance<ErasureExporter>(services);
        var erasures = await exporter.ListAsync(CancellationToken.None);
        if (isStream)
        {
            await Console.Out.WriteLineAsync(ErasureFile.Serialize(erasures));
            return Exit.Success;
        }

        // Reading the file first refuses to overwrite anything but a list, and keeps the entries that an older or an
        // empty database lacks.
        var file = new ErasureFile(path);
        erasures = KnownErasure.Merge(erasures.Concat(file.Read()));
        file.Write(erasures);
        await Console.Out.WriteLineAsync($"Erasures in the list: {erasures.Count:N0}.");
        return Exit.Success;
    }

    /// <summary>Reads the file that <c>--erasures</c> names, if any.</summary>
    /// <exception cref="InvalidDataException">The file is missing or is not a list of erasures.</exception>
    public static IReadOnlyList<KnownErasure> ReadOption(ParseResult parsed)
    {
        if (parsed.GetValue(ErasuresOption) is not { } path)
        {
            return [];
        }

        return File.Exists(path) || InheritedFile.IsNamedBy(path)
            ? new ErasureFile(path).Read()
            : throw new InvalidDataException($"There is no file '{path}'. Nothing was restored.");
    }

    /// <summary>Returns the lines that tell the operator what a restore means for erased people.</summary>
    public static IEnumerable<string> DescribeRestore(RestoredErasures erasures)
    {
        foreach (var warning in erasures.Warnings)
        {
            yield return warning;
        }

        if (erasures.KnownCount == 0)
        {
            yield return "No erasures are known. Anyone who was erased after the backup is back.";
        }
        else
        {
            yield return $"Erasures that will be applied again before Actors serves: {erasures.RepeatedCount:N0} "
                + $"(of {erasures.KnownCount:N0} known).";
        }

        if (erasures.KnownCount == 0 || erasures.Warnings.Count > 0)
        {
            yield return "If there were other erasures, restore again with --replace --erasures FILE, "
                + "or repeat them in the console.";
        }
    }
}
