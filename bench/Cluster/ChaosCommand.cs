using System.CommandLine;
using System.Runtime.InteropServices;
using Actors.Settings;
using Actors.Silo.Hosting;

namespace Actors.Bench.Cluster;

/// <summary>
/// Runs <c>chaos --url</c>. It keeps sending scans to an existing cluster while it runs the operator's shell commands,
/// which inject faults such as killing a silo. It then checks every response against the scan log and the entry rules.
/// <see cref="Chaos"/> starts a cluster and chooses the faults itself instead.
/// </summary>
internal static class ChaosCommand
{
    private const string TokenVariable = "ACTORS_TOKEN";

    /// <summary>
    /// After a fault, the cluster counts as recovered once this many scans of each reader have been acknowledged.
    /// </summary>
    private const int ScansForRecovery = 20;

    private static readonly Option<string[]> s_urls = new("--url")
    {
        Description = "URL of the load balancer. Without one, repeat the option for each API process.",
        Required = true,
    };
    private static readonly Option<string[]> s_faults = new("--fault")
    {
        Description = "Shell command that injects a fault (kill, scale, upgrade) and then exits. Repeat for several.",
        Required = true,
    };

    private static readonly Option<int> s_rounds = CreateNumberOption(
        "--rounds",
        "Number of times to run the faults.",
        1,
        1_000
    );
    private static readonly Option<int> s_readerCount = CreateNumberOption(
        "--doors",
        "Number of doors that scan concurrently. Each scans up to 60 times per second.",
        8,
        500
    );
    private static readonly Option<int> s_timeoutSeconds = CreateNumberOption(
        "--timeout",
        "Seconds allowed for each fault and the recovery from it.",
        600,
        86_400
    );
    private static readonly Option<bool> s_strict = new("--strict")
    {
        Description = "Also fail if any request had to be retried.",
    };

    private static readonly Command s_command = new(
        "chaos",
        $"Scan against a staging cluster while injecting faults, and report data loss. Set {TokenVariable}."
    )
    {
        s_urls,
        s_faults,
        s_rounds,
        s_readerCount,
        s_timeoutSeconds,
        s_strict,
    };

    /// <summary>Runs this command if one of its options is given, and <see cref="Chaos"/> otherwise.</summary>
    public static async Task RunAsync(string[] arguments)
    {
        var names = arguments.Select(argument => argument.Split('=')[0]);
        if (!names.Any(name => name == "--help" || s_command.Options.Any(option => option.Name == name)))
        {
            await Chaos.RunAsync(arguments);
            return;
        }

        var root = new RootCommand { s_command };
        var commandLine = ParsedCommandLine.Parse(root, [s_command.Name, .. arguments], out var exitCode);
        Environment.ExitCode = commandLine is null ? exitCode : await RunAsync(commandLine);
    }

    private static async Task<int> RunAsync(ParsedCommandLine arguments)
    {
        var parsed = arguments.Parsed;
        var token = Environment.GetEnvironmentVariable(TokenVariable)?.Trim();
        var urls = parsed.GetRequiredValue(s_urls);
        var problem = Validate(arguments, urls, token);
        if (problem is not null)
        {
            return Exit.WithMessage(Exit.InvalidUsage, problem);
        }

        try
        {
            return await RunAsync(parsed, [.. urls.Select(url => new Uri($"{url.TrimEnd('/')}/"))], token!);
        }
        catch (IOException exception)
        {
            return Exit.WithMessage(
                Exit.Failure,
                $"The test could not be completed: {exception.Message}",
                $"Check --url and {TokenVariable}, and that /readyz returns 200."
            );
        }
    }

    /// <summary>Returns the error in the arguments, or null if they are valid.</summary>
    private static string? Validate(ParsedCommandLine arguments, string[] urls, string? token)
    {
        if (arguments.Settings is [var setting, ..])
        {
            return $"chaos --url has no option {setting.Split('=')[0]}. See chaos --help.";
        }

        foreach (var url in urls)
        {
            if (!Uri.TryCreate(url, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
            {
                return $"--url '{url}' is not an HTTP URL such as https://staging.example.org.";
            }
        }

        if (string.IsNullOrEmpty(token) || token.Any(char.IsWhiteSpace))
        {
            return $"Set the variable {TokenVariable} to a token for that cluster "
                + "with the scopes tally.admin, tally.write and tally.read.";
        }

        return null;
    }

    private static async Task<int> RunAsync(ParseResult parsed, IReadOnlyList<Uri> servers, string token)
    {
        var campaign = $"chaos-{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss}";
        var doors = parsed.GetValue(s_readerCount);
        var venue = await TestCampaign.CreateWithZonesAsync(servers[0], token, campaign, doors, CancellationToken.None);
        Console.WriteLine(
            $"Scanning at {doors} doors in the campaign {campaign}, with {TestRules.Zones.Length} zones."
        );
        var history = new ScanHistory();
        var gaps = new List<TimeSpan>();
        string? problem;
        await using (var load = ScanLoad.Start(venue, servers, history))
        {
            var faults = Enumerable
                .Repeat(parsed.GetRequiredValue(s_faults), parsed.GetValue(s_rounds))
                .SelectMany(round => round);
            problem = await RunFaultsAsync(load, faults, TimeSpan.FromSeconds(parsed.GetValue(s_timeoutSeconds)), gaps);
            gaps.Add(history.Gaps.GetAndResetLongestGap().Length);
        }

        if (problem is not null)
        {
            await Console.Error.WriteLineAsync(problem);
        }

        using var client = venue.CreateClient(servers);
        var log = await new CampaignResults(client, campaign).ReadLogAsync(CancellationToken.None);

        // After an aborted run, scans in flight may still change the counts, so check only the log.
        var violations = problem is null
            ? await CampaignChecker.FindViolationsAsync(venue, servers, history, log, CancellationToken.None)
            : history.FindViolations(log, venue.Rules);
        var failedStrictCheck = parsed.GetValue(s_strict) && history.Failures.Count > 0;
        var passed = problem is null && violations.IsEmpty && !failedStrictCheck;
        Console.WriteLine($"\n{history.FormatReport(violations, gaps.Max())}\n{(passed ? "PASSED" : "FAILED")}");
        return passed ? Exit.Success : Exit.Failure;
    }

    /// <summary>
    /// Runs the fault commands one by one and prints statistics for each. Returns null if all of them ran, or else the
    /// reason for stopping early.
    /// </summary>
    private static async Task<string?> RunFaultsAsync(
        ScanLoad load,
        IEnumerable<string> faults,
        TimeSpan timeout,
        List<TimeSpan> gaps
    )
    {
        using var stop = new CancellationTokenSource(timeout, TimeProvider.System);
        var reason =
            $"A fault did not finish, or the cluster did not recover, within {timeout.TotalSeconds} s (--timeout).";
        using var interruption = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal =>
        {
            signal.Cancel = true;
            reason = "Interrupted.";
            stop.Cancel();
        });
        try
        {
            await load.WaitForAcknowledgementsAsync(ScansForRecovery, stop.Token);
            Console.WriteLine("  seconds  requests    failed  longest gap  fault");
            foreach (var fault in faults)
            {
                stop.CancelAfter(timeout);
                var started = TimeProvider.System.GetTimestamp();
                var requestsBefore = load.History.RequestCount;
                var failuresBefore = load.History.Failures.Count;
                var exitCode = await RunShellCommandAsync(fault, stop.Token);
                if (exitCode != 0)
                {
                    return $"The fault '{fault}' ended with code {exitCode}.";
                }

                await load.WaitForAcknowledgementsAsync(ScansForRecovery, stop.Token);
                var gap = load.History.Gaps.GetAndResetLongestGap().Length;
                gaps.Add(gap);
                var seconds = TimeProvider.System.GetElapsedTime(started).TotalSeconds;
                var failed = load.History.Failures.Count - failuresBefore;
                var requests = load.History.RequestCount - requestsBefore;
                Console.WriteLine($"{seconds, 9:0}{requests, 10}{failed, 10}{gap.TotalSeconds, 11:0.00} s  {fault}");
            }

            await load.StopAsync(stop.Token);
            return null;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return reason;
        }
    }

    /// <summary>
    /// Runs a shell command and returns its exit code. Its output goes to stderr, to keep it out of the report.
    /// </summary>
    private static async Task<int> RunShellCommandAsync(string command, CancellationToken cancellationToken)
    {
        using var shell = Process.Start("/bin/sh", ["-c", $"exec >&2\n{command}"]);
        try
        {
            await shell.WaitForExitAsync(cancellationToken);
            return shell.ExitCode;
        }
        catch (OperationCanceledException)
        {
            shell.Kill(entireProcessTree: true);
            throw;
        }
    }

    private static Option<int> CreateNumberOption(string name, string description, int defaultValue, int max) =>
        new(name)
        {
            Description = description,
            DefaultValueFactory = _ => defaultValue,
            CustomParser = result =>
            {
                if (!int.TryParse(result.Tokens[0].Value, out var number) || number < 1 || number > max)
                {
                    result.AddError($"{name} must be a whole number from 1 to {max}.");
                }

                return number;
            },
        };
}
