using System.Data.Common;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>Structured logs on the console.</summary>
internal static class Logs
{
    // below everything else, so that any file, variable or argument may say otherwise
    private static readonly Dictionary<string, string?> Defaults = new(StringComparer.Ordinal)
    {
        ["Logging:LogLevel:Microsoft"] = "Warning",
        ["Logging:LogLevel:Orleans"] = "Warning",
        ["Logging:LogLevel:Polly"] = "Warning",
        // Orleans writes under this name about its ring
        ["Logging:LogLevel:Actors.Silo.Hosting.DatabaseWitness"] = "Warning",
        // who called hears of these; in an outage of the database each call would be told several times over
        ["Logging:LogLevel:Orleans.Grain"] = "Critical",
        ["Logging:LogLevel:Orleans.Storage"] = "Critical",
        ["Logging:LogLevel:Actors.Silo.Hosting.OutageStorage"] = "Critical",
        // a note at each start that the garbage collector is not the server's, which is on purpose
        ["Logging:LogLevel:Orleans.Runtime.Silo"] = "Error",
        // its first check takes the machine's start for the last one
        ["Logging:LogLevel:Orleans.Runtime.Watchdog"] = "Error",
        ["Logging:LogLevel:Actors.Api.Auth.TokenAuthenticationHandler"] = "Warning",
        // says each refusal twice: the answer has it, and our own request log
        ["Logging:LogLevel:Microsoft.AspNetCore.Diagnostics"] = "Error",
        ["Logging:Console:FormatterName"] = LineFormatter.FormatterName,
    };

    /// <summary>Adds the console with our formats; any file, variable or argument may say otherwise.</summary>
    public static void AddLogs(this IHostApplicationBuilder builder, LogLevel level = LogLevel.Information)
    {
        builder.Configuration.Sources.Insert(
            0,
            new MemoryConfigurationSource { InitialData = Defaults.Append(new("Logging:LogLevel:Default", $"{level}")) }
        );
        // the framework's slim host fixes the formatter before it reads the settings
        builder
            .Logging.AddConsole(console =>
                console.FormatterName = builder.Configuration["Logging:Console:FormatterName"]
            )
            .AddConsoleFormatter<LineFormatter, ConsoleFormatterOptions>();
        foreach (
            var format in builder.Services.Where(service => service.ServiceType == typeof(ConsoleFormatter)).ToList()
        )
        {
            builder.Services.Remove(format);
            builder.Services.AddSingleton<ConsoleFormatter>(services => new MaskedFormatter(
                (ConsoleFormatter)ActivatorUtilities.CreateInstance(services, format.ImplementationType!)
            ));
        }

        // the framework's request log shows whole addresses, and ours hold uuids that are keys; at any other level it costs each request an activity
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
    }
}

/// <summary>Logs for people: one line each, with the stack where it is an error. <c>--Logging:Console:FormatterName json</c> is for machines.</summary>
internal sealed class LineFormatter(TimeProvider time) : ConsoleFormatter(FormatterName)
{
    public const string FormatterName = "line";

    private readonly RepeatLimiter _repeats = new(time);

    public override void Write<TState>(
        in LogEntry<TState> logEntry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        if (IsStartFailure(logEntry) || !_repeats.Admit(logEntry, out var note))
        {
            return;
        }

        var reason = logEntry.Exception is not { } exception
            ? ""
            : $" | {(NeedsStack(logEntry) ? exception.ToString() : Reasons(exception))}";
        // Orleans and Polly quote stacks in their messages
        var message = string.Join(
            ' ',
            logEntry
                .Formatter(logEntry.State, logEntry.Exception)
                .Split('\n')
                .Where(part => !part.StartsWith("   at ", StringComparison.Ordinal))
        );
        var trace = Activity.Current is { Recorded: true, IsStopped: false } span ? $" trace={span.TraceId}" : "";
        var line =
            $"{time.GetUtcNow():yyyy-MM-dd'T'HH:mm:ss.fff'Z'} {Level(logEntry.LogLevel)} {logEntry.Category}: {message}{reason}{note}{trace}";
        textWriter.WriteLine(line.ReplaceLineEndings(" "));
    }

    /// <summary>An error has its stack, unless a library tells of an outage.</summary>
    private static bool NeedsStack<TState>(in LogEntry<TState> entry) =>
        entry.LogLevel >= LogLevel.Error
        && !(
            entry.Category.Split('.')[0] is "Orleans" or "Polly"
            && entry.Exception
                is DbException
                    or IOException
                    or TimeoutException
                    or OrleansException
                    or OperationCanceledException
                    or StackExchange.Redis.RedisException
        );

    /// <summary>Host and server log why they cannot start, with a stack; the program says it in one sentence.</summary>
    private static bool IsStartFailure<TState>(in LogEntry<TState> entry) =>
        entry.Category switch
        {
            "Microsoft.Extensions.Hosting.Internal.Host" => entry.EventId.Name is "HostedServiceStartupFaulted",
            "Microsoft.AspNetCore.Server.Kestrel" => entry.LogLevel is LogLevel.Critical,
            _ => false,
        };

    private static string Level(LogLevel level) =>
        level switch
        {
            LogLevel.Trace => "trace",
            LogLevel.Debug => "debug",
            LogLevel.Information => "info ",
            LogLevel.Warning => "warn ",
            LogLevel.Error => "error",
            _ => "fatal",
        };

    /// <summary>What happened and why, the cause last: in an outage each call that fails has a line.</summary>
    private static string Reasons(Exception exception)
    {
        var reasons = new List<string>();
        for (Exception? cause = exception; cause is not null; cause = cause.InnerException)
        {
            // Orleans puts the stacks of causes into its messages
            reasons.Add($"{cause.GetType().Name}: {cause.Message.Trim().Split('\r', '\n')[0]}");
        }

        return string.Join(" < ", reasons.Distinct(StringComparer.Ordinal));
    }
}

/// <summary>Lets a warning or error through three times a minute: in an outage every call fails alike.</summary>
internal sealed class RepeatLimiter(TimeProvider time)
{
    private const int PerWindow = 3;
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<
        (string Category, LogLevel Level, int Event, Type? Failure),
        (long Since, int Count)
    > _seen = [];

    /// <param name="note">What the line should say of those that are left out.</param>
    public bool Admit<TState>(in LogEntry<TState> entry, out string note)
    {
        note = "";
        // an event that the security log could not store is recorded nowhere else
        if (
            entry.LogLevel is not (LogLevel.Warning or LogLevel.Error)
            || entry.Category is "Actors.Api.Auth.AuditTrail"
        )
        {
            return true;
        }

        var kind = (entry.Category, entry.LogLevel, entry.EventId.Id, entry.Exception?.GetType());
        lock (_lock)
        {
            if (!_seen.TryGetValue(kind, out var seen) || time.GetElapsedTime(seen.Since) >= s_window)
            {
                note = seen.Count > PerWindow ? $" ({seen.Count - PerWindow} like this were left out before)" : "";
                seen = (time.GetTimestamp(), 0);
            }

            seen.Count++;
            _seen[kind] = seen;
            note = seen.Count == PerWindow ? " (more like this are left out for a minute)" : note;
            return seen.Count <= PerWindow;
        }
    }
}

/// <summary>Any of the console's formats, with keys cut short wherever they stand: in messages, values, scopes or exceptions.</summary>
internal sealed class MaskedFormatter(ConsoleFormatter inner) : ConsoleFormatter(inner.Name)
{
    public override void Write<TState>(
        in LogEntry<TState> logEntry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        using var whole = new StringWriter();
        inner.Write(logEntry, scopeProvider, whole);
        textWriter.Write(Masking.Keys(whole.ToString()));
    }
}

/// <summary>Takes out of addresses and names of grains what opens something: uuids are keys here, and so are pins and codes.</summary>
internal static partial class Masking
{
    /// <summary>
    /// A path or a line in which each uuid keeps its first 8 digits, enough to find it and too few to use it. Pins and codes are
    /// too short to keep any; they are known by what stands before them.
    /// </summary>
    public static string Keys(string text) =>
        ShortKey()
            .Replace(
                Uuid()
                    .Replace(text, match =>
                        match.Groups["trace"].Success ? match.Value : string.Concat(match.ValueSpan[..8], "…")
                    ),
                "${place}…"
            );

    /// <summary>A trace id looks like a uuid, but opens nothing.</summary>
    [GeneratedRegex(
        """(?<trace> trace=|TraceId:|"TraceId":")?[0-9A-Fa-f]{8}-?(?:[0-9A-Fa-f]{4}-?){3}[0-9A-Fa-f]{12}""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex Uuid();

    [GeneratedRegex(
        """(?<place>/file/|/print/files/|/static/|/pointage/code/|/pairings/|/print/members/|/print/printers/|/ipp/print/|/join/(?:agent|user|link)/|/ended/|/bbb/room/|/demo/device/|print-file:|qr-token:|pairing:)[0-9A-Za-z_-][^/\s"'?]*|(?<place>/apt_validity_check/)[^\s"'?]*""",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex ShortKey();
}
