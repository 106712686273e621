using System.Diagnostics;

namespace Actors.SystemKit;

/// <summary>
/// Runs the <c>sh</c> code blocks of a Markdown document in one bash session. In that session, <c>actors</c> and
/// <c>silo</c> run the built programs.
/// </summary>
/// <remarks>
/// The test fails if a command fails, curl gets an HTTP error or a variable is unset. A command marked <c># fails</c>
/// is expected to fail. Without a subcommand, <c>actors</c> and <c>silo</c> start a server in the background. A
/// <c>text</c> or <c>json</c> block directly after the commands is their expected output (see
/// <see cref="CommandBlock.FindMissingOutput"/>). The methods that run commands return both standard output and
/// standard error.
/// </remarks>
/// <param name="name">The document's path, relative to the repository root.</param>
/// <param name="folder">The working directory; an empty temporary one by default.</param>
public sealed class Document(string name, string? folder = null) : IAsyncDisposable
{
    private readonly List<CommandBlock> _remainingBlocks = [.. new MarkdownFile(name).CommandBlocks];
    private readonly DirectoryInfo _temporaryFolder = CreateTemporaryFolder();
    private readonly Dictionary<string, string> _exportedVariables = [];
    private Process? _bash;

    public string Folder => folder ?? _temporaryFolder.CreateSubdirectory("work").FullName;

    /// <summary>Environment variables that are exported before the next command.</summary>
    public IDictionary<string, string> Variables { get; } = new Dictionary<string, string>();

    /// <summary>
    /// Maps example values in the commands, such as a host name, to the values that the test uses.
    /// <see cref="ExecutedCommandsReport"/> reports each replacement.
    /// </summary>
    public IDictionary<string, string> Replacements { get; } = new Dictionary<string, string>();

    /// <summary>
    /// The command that starts the bash session, such as <c>podman exec -i box bash</c>. If the session runs in a
    /// container, <c>actors</c> and <c>silo</c> refer to the programs installed in that container.
    /// </summary>
    public string BashCommand { get; init; } = "bash";

    /// <summary>How long one block of commands may run.</summary>
    public TimeSpan BlockTimeout { get; init; } = TimeSpan.FromMinutes(9);

    /// <summary>Runs all blocks that have not run yet.</summary>
    public Task<string> RunToEndAsync(CancellationToken cancellationToken) =>
        RunAsync([.. _remainingBlocks], cancellationToken);

    /// <summary>Runs the remaining blocks that come before a heading.</summary>
    public Task<string> RunUpToSectionAsync(string section, CancellationToken cancellationToken) =>
        RunAsync(_remainingBlocks[.._remainingBlocks.IndexOf(GetRemainingBlocks(section)[0])], cancellationToken);

    /// <summary>Runs the remaining blocks under a heading.</summary>
    public Task<string> RunSectionAsync(string section, CancellationToken cancellationToken) =>
        RunAsync(GetRemainingBlocks(section), cancellationToken);

    /// <summary>Runs the next block under a heading.</summary>
    public Task<string> RunNextBlockAsync(string section, CancellationToken cancellationToken) =>
        RunAsync(GetRemainingBlocks(section)[..1], cancellationToken);

    /// <summary>
    /// Stops the background <c>actors</c> and <c>silo</c> processes with SIGTERM, newest first, and waits for them to
    /// exit.
    /// </summary>
    public Task StopServersAsync(CancellationToken cancellationToken) => RunCommandsAsync("_stop", cancellationToken);

    /// <summary>Runs extra commands in the document's bash session. If one of them fails, the test fails.</summary>
    public Task<string> RunCommandsAsync(string commands, CancellationToken cancellationToken) =>
        RunInSessionAsync($"the test of {name}", commands, cancellationToken);

    public async ValueTask DisposeAsync()
    {
        if (_bash is not null)
        {
            _bash.Kill(entireProcessTree: true);
            await _bash.WaitForExitAsync();
            _bash.Dispose();
        }

        _temporaryFolder.Delete(recursive: true);
        ExecutedCommandsReport.WriteReport();
    }

    private static DirectoryInfo CreateTemporaryFolder()
    {
        Prerequisites.Require(Prerequisite.Shell);
        return Directory.CreateTempSubdirectory("actors-document-");
    }

    private static string QuoteForShell(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private List<CommandBlock> GetRemainingBlocks(string section)
    {
        var blocks = _remainingBlocks.FindAll(block => block.Sections.Contains(section));
        if (blocks.Count == 0)
        {
            throw new InvalidOperationException($"{name} has no commands left below a heading '{section}'.");
        }

        return blocks;
    }

    private async Task<string> RunAsync(List<CommandBlock> blocks, CancellationToken cancellationToken)
    {
        var outputs = new List<string>();
        foreach (var block in blocks)
        {
            var replaced = Replacements
                .Where(pair => block.Commands.Contains(pair.Key, StringComparison.Ordinal))
                .ToList();
            var commands = replaced.Aggregate(block.Commands, (text, pair) =>
                text.Replace(pair.Key, pair.Value, StringComparison.Ordinal)
            );
            var output = await RunInSessionAsync(block.Location, commands, cancellationToken);
            if (block.FindMissingOutput(output) is { } missing)
            {
                throw new InvalidOperationException(
                    $"{block.Location} shows '{missing}', but the answer was:\n{output}"
                );
            }

            ExecutedCommandsReport.RecordExecution(block, replaced.Select(pair => pair.Key));
            _remainingBlocks.Remove(block);
            outputs.Add(output);
        }

        return string.Join('\n', outputs);
    }

    private async Task<string> RunInSessionAsync(string location, string commands, CancellationToken cancellationToken)
    {
        _bash ??= await StartBashAsync(cancellationToken);
        foreach (var (variable, value) in Variables.Except(_exportedVariables).ToList())
        {
            _exportedVariables[variable] = value;
            await _bash.StandardInput.WriteLineAsync(
                $"export {variable}={QuoteForShell(value)}".AsMemory(),
                cancellationToken
            );
        }

        await _bash.StandardInput.WriteLineAsync(
            $"_run {QuoteForShell(commands)} </dev/null".AsMemory(),
            cancellationToken
        );
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(BlockTimeout);
        var lines = new List<string>();
        try
        {
            while (await _bash.StandardOutput.ReadLineAsync(timeout.Token) is { } line and not "@@failed")
            {
                if (line == "@@done")
                {
                    return string.Join('\n', lines).TrimEnd();
                }

                lines.Add(line);
            }
        }
        catch (OperationCanceledException exception)
        {
            throw new TimeoutException($"{location} did not end:\n{commands}\n{string.Join('\n', lines)}", exception);
        }

        throw new InvalidOperationException(
            $"{location} failed ({lines.LastOrDefault()}):\n{string.Join('\n', lines)}"
        );
    }

    private async Task<Process> StartBashAsync(CancellationToken cancellationToken)
    {
        var prelude = await File.ReadAllTextAsync(
            Repository.PathOf("tests/SystemKit/Documents/session.sh"),
            cancellationToken
        );
        var api = QuoteForShell(Programs.GetAssemblyPath(Programs.Api));
        var silo = QuoteForShell(Programs.GetAssemblyPath(Programs.Silo));
        var programs = $"_program actors {api}; _program silo {silo}";
        var bash = Process.Start(
            new ProcessStartInfo("bash", ["-c", $"exec {BashCommand} 2>&1"])
            {
                WorkingDirectory = Folder,
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        await bash.StandardInput.WriteLineAsync(
            $"_state={QuoteForShell(_temporaryFolder.FullName)}/session\n{prelude}{programs}".AsMemory(),
            cancellationToken
        );
        return bash;
    }
}
