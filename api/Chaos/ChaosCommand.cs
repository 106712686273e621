using System.CommandLine;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Actors.Api.Chaos;

/// <summary>
/// <c>api chaos</c>: doors scan at a running installation while the operator's own commands break it; then all that they were told is
/// compared with the log. No route of the server kills anything.
/// </summary>
internal static class ChaosCommand
{
    private const string TokenVariable = "ACTORS_TOKEN";

    /// <summary>So many scans at every door show that a fault is over.</summary>
    private const int ScansAfter = 20;

    private static readonly Option<string[]> s_urls = new("--url")
    {
        Description = "of the load balancer; several times for servers without one",
        Required = true,
    };
    private static readonly Option<string[]> s_faults = new("--fault")
    {
        Description =
            "a shell command that kills, scales or upgrades something and ends when that is done; several run in turn",
        Required = true,
    };

    private static readonly Option<int> s_rounds = Number("--rounds", "how often the faults run", 1, 1_000);
    private static readonly Option<int> s_doors = Number(
        "--doors",
        "readers that scan at the same time, each up to 60 times a second",
        8,
        500
    );
    private static readonly Option<int> s_timeout = Number(
        "--timeout",
        "seconds for one fault, until all doors are served again",
        600,
        86_400
    );
    private static readonly Option<bool> s_strict = new("--strict")
    {
        Description = "fails, too, when any request had to be sent again",
    };

    public static Command Command { get; } =
        new("chaos", $"scans at a staging cluster while faults run, and reports what was lost (token: {TokenVariable})")
        {
            s_urls,
            s_faults,
            s_rounds,
            s_doors,
            s_timeout,
            s_strict,
        };

    public static async Task<int> RunAsync(Silo.Hosting.Arguments arguments)
    {
        var (parsed, token) = (arguments.Parsed, Environment.GetEnvironmentVariable(TokenVariable)?.Trim());
        var urls = parsed.GetRequiredValue(s_urls);
        var problem =
            arguments.Settings is [var setting, ..] ? $"chaos has no option {setting.Split('=')[0]}. See chaos --help."
            : Array.Find(urls, url =>
                !Uri.TryCreate(url, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https")
            )
                is { } wrong
                ? $"--url '{wrong}' is no address such as https://staging.example.org."
            : string.IsNullOrEmpty(token) || token.Any(char.IsWhiteSpace)
                ? $"Set the variable {TokenVariable} to a token of that cluster with the scopes tally.admin, tally.write and tally.read."
            : null;
        if (problem is not null)
        {
            return Exit.With(Exit.Refused, problem);
        }

        try
        {
            return await RunAsync(parsed, [.. urls.Select(url => new Uri($"{url.TrimEnd('/')}/"))], token!);
        }
        catch (IOException failure)
        {
            return Exit.With(
                Exit.Failed,
                $"Nothing could be checked: {failure.Message}",
                $"See to --url and {TokenVariable}, and that /readyz answers 200 there."
            );
        }
    }

    private static async Task<int> RunAsync(ParseResult parsed, IReadOnlyList<Uri> servers, string token)
    {
        var campaign = $"chaos-{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss}";
        var venue = await Venue.OpenAsync(
            servers[0],
            token,
            campaign,
            parsed.GetValue(s_doors),
            CancellationToken.None
        );
        Console.WriteLine($"{venue.Readers.Length} doors scan in the campaign {campaign}.");
        var (history, gaps) = (new ScanHistory(), new List<TimeSpan>());
        string? problem;
        await using (var load = ScanLoad.Start(venue, servers, history))
        {
            var faults = Enumerable
                .Repeat(parsed.GetRequiredValue(s_faults), parsed.GetValue(s_rounds))
                .SelectMany(round => round);
            problem = await MakeFaultsAsync(load, faults, TimeSpan.FromSeconds(parsed.GetValue(s_timeout)), gaps);
            gaps.Add(history.Gaps.TakeLongest().Length);
        }

        if (problem is not null)
        {
            await Console.Error.WriteLineAsync(problem);
        }

        var violations = history.Check(await venue.ReadLogAsync(servers, CancellationToken.None));
        var passed =
            problem is null && violations.IsEmpty && !(parsed.GetValue(s_strict) && history.Failures.Count > 0);
        Console.WriteLine($"\n{history.Report(violations, gaps.Max())}\n{(passed ? "PASSED" : "FAILED")}");
        return passed ? Exit.Done : Exit.Failed;
    }

    /// <summary>Prints a line for each fault and adds its longest gap; returns why it ended early, or null.</summary>
    private static async Task<string?> MakeFaultsAsync(
        ScanLoad load,
        IEnumerable<string> faults,
        TimeSpan timeout,
        List<TimeSpan> gaps
    )
    {
        using var stop = new CancellationTokenSource(timeout, TimeProvider.System);
        var reason =
            $"A fault did not end, or the doors were not served again, within {timeout.TotalSeconds} s (--timeout).";
        using var interruption = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal =>
        {
            (signal.Cancel, reason) = (true, "Interrupted.");
            stop.Cancel();
        });
        try
        {
            await load.UntilServedAsync(ScansAfter, stop.Token);
            Console.WriteLine("  seconds  requests    failed  longest gap  fault");
            foreach (var fault in faults)
            {
                stop.CancelAfter(timeout);
                var (began, requests, failures) = (
                    TimeProvider.System.GetTimestamp(),
                    load.History.Requests,
                    load.History.Failures.Count
                );
                if (await ExecuteAsync(fault, stop.Token) is not 0 and var code)
                {
                    return $"The fault '{fault}' ended with code {code}.";
                }

                await load.UntilServedAsync(ScansAfter, stop.Token);
                gaps.Add(load.History.Gaps.TakeLongest().Length);
                var (seconds, failed) = (
                    TimeProvider.System.GetElapsedTime(began).TotalSeconds,
                    load.History.Failures.Count - failures
                );
                Console.WriteLine(
                    $"{seconds, 9:0}{load.History.Requests - requests, 10}{failed, 10}{gaps[^1].TotalSeconds, 11:0.00} s  {fault}"
                );
            }

            await load.StopAsync(stop.Token);
            return null;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return reason;
        }
    }

    /// <summary>What the command prints goes to the error output, so that the standard output is the report alone.</summary>
    private static async Task<int> ExecuteAsync(string command, CancellationToken cancellationToken)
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

    private static Option<int> Number(string name, string description, int preset, int most) =>
        new(name)
        {
            Description = description,
            DefaultValueFactory = _ => preset,
            CustomParser = given =>
            {
                if (!int.TryParse(given.Tokens[0].Value, out var number) || number < 1 || number > most)
                {
                    given.AddError($"{name} must be a whole number from 1 to {most}.");
                }

                return number;
            },
        };
}
