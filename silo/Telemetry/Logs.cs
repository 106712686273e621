using System.Data.Common;
using System.Diagnostics;
using System.Text.RegularExpressions;
using Actors.Silo.Hosting;
using Microsoft.Extensions.Configuration.Memory;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>Configures console logging.</summary>
internal static class Logs
{
    // These have the lowest priority, so any configuration file, environment variable or argument overrides them.
    private static readonly Dictionary<string, string?> s_defaults = new(StringComparer.Ordinal)
    {
        ["Logging:LogLevel:Microsoft"] = "Warning",
        ["Logging:LogLevel:Orleans"] = "Warning",
        ["Logging:LogLevel:Polly"] = "Warning",
        // Orleans logs the ring range changes of this grain service under the service's category.
        ["Logging:LogLevel:Actors.Silo.Hosting.DatabaseWitness"] = "Warning",
        // The caller receives these errors. During a database outage, each failed call would be logged several times.
        ["Logging:LogLevel:Orleans.Grain"] = "Critical",
        ["Logging:LogLevel:Orleans.Storage"] = "Critical",
        [$"Logging:LogLevel:{typeof(OutageAwareGrainStorage).FullName}"] = "Critical",
        // Warns at every startup that server GC is disabled, which is intentional.
        ["Logging:LogLevel:Orleans.Runtime.Silo"] = "Error",
        // Its first check reports a false stall, because it measures from the machine's boot time.
        ["Logging:LogLevel:Orleans.Runtime.Watchdog"] = "Error",
        ["Logging:LogLevel:Actors.Api.Auth.TokenAuthenticationHandler"] = "Warning",
        // Would duplicate rejected requests, which are already in the response and in the request log.
        ["Logging:LogLevel:Microsoft.AspNetCore.Diagnostics"] = "Error",
        ["Logging:Console:FormatterName"] = LineFormatter.FormatterName,
    };

    /// <summary>Adds console logging with the single-line formatter, secret masking and default log levels.</summary>
    public static void AddLogs(this IHostApplicationBuilder builder, LogLevel level = LogLevel.Information)
    {
        builder.Configuration.Sources.Insert(
            0,
            new MemoryConfigurationSource
            {
                InitialData = s_defaults.Append(new("Logging:LogLevel:Default", $"{level}")),
            }
        );
        // Set the formatter explicitly, because the slim host selects one before it reads the configuration.
        builder
            .Logging.AddConsole(console =>
                console.FormatterName = builder.Configuration["Logging:Console:FormatterName"]
            )
            .AddConsoleFormatter<LineFormatter, ConsoleFormatterOptions>();
        var formatters = builder.Services.Where(service => service.ServiceType == typeof(ConsoleFormatter)).ToList();
        foreach (var format in formatters)
        {
            builder.Services.Remove(format);
            builder.Services.AddSingleton<ConsoleFormatter>(services => new MaskedFormatter(
                (ConsoleFormatter)ActivatorUtilities.CreateInstance(services, format.ImplementationType!)
            ));
        }

        // The framework's request log prints full URLs, which contain secret UUIDs. At any level other than None, it
        // also allocates an Activity for every request.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
    }
}

/// <summary>
/// Formats each log entry as one human-readable line, with a stack trace for errors. For machine-readable logs, use
/// <c>--Logging:Console:FormatterName json</c>.
/// </summary>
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
        if (IsStartFailure(logEntry) || !_repeats.ShouldWrite(logEntry, out var note))
        {
            return;
        }

        var reason = "";
        if (logEntry.Exception is { } exception)
        {
            reason = " | " + (NeedsStack(logEntry) ? exception.ToString() : SummarizeException(exception));
        }

        // Remove the stack traces that Orleans and Polly embed in their messages.
        var message = string.Join(
            ' ',
            logEntry
                .Formatter(logEntry.State, logEntry.Exception)
                .Split('\n')
                .Where(part => !part.StartsWith("   at ", StringComparison.Ordinal))
        );
        var trace = Activity.Current is { Recorded: true, IsStopped: false } span ? $" trace={span.TraceId}" : "";
        var timestamp = $"{time.GetUtcNow():yyyy-MM-dd'T'HH:mm:ss.fff'Z'}";
        var line = $"{timestamp} {FormatLevel(logEntry.LogLevel)} {logEntry.Category}: {message}{reason}{note}{trace}";
        textWriter.WriteLine(line.ReplaceLineEndings(" "));
    }

    /// <summary>Returns true for errors, except outages reported by Orleans or Polly.</summary>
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

    /// <summary>
    /// Returns whether the host or Kestrel is reporting a startup failure. These entries are dropped because the
    /// program prints its own one-line message.
    /// </summary>
    private static bool IsStartFailure<TState>(in LogEntry<TState> entry) =>
        entry.Category switch
        {
            "Microsoft.Extensions.Hosting.Internal.Host" => entry.EventId.Name is "HostedServiceStartupFaulted",
            "Microsoft.AspNetCore.Server.Kestrel" => entry.LogLevel is LogLevel.Critical,
            _ => false,
        };

    private static string FormatLevel(LogLevel level) =>
        level switch
        {
            LogLevel.Trace => "trace",
            LogLevel.Debug => "debug",
            LogLevel.Information => "info ",
            LogLevel.Warning => "warn ",
            LogLevel.Error => "error",
            _ => "fatal",
        };

    /// <summary>
    /// Summarizes an exception chain, root cause last. It is kept short because an outage logs a line per failed call.
    /// </summary>
    private static string SummarizeException(Exception exception)
    {
        var reasons = new List<string>();
        for (Exception? cause = exception; cause is not null; cause = cause.InnerException)
        {
            // Keep only the first line, because Orleans appends inner stack traces to its messages.
            reasons.Add($"{cause.GetType().Name}: {cause.Message.Trim().Split('\r', '\n')[0]}");
        }

        return string.Join(" < ", reasons.Distinct(StringComparer.Ordinal));
    }
}

/// <summary>
/// Limits each kind of warning or error to three log entries per minute. During an outage, every call fails with the
/// same error.
/// </summary>
internal sealed class RepeatLimiter(TimeProvider time)
{
    private const int MaxPerWindow = 3;
    private static readonly TimeSpan s_window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<
        (string Category, LogLevel Level, int Event, Type? Failure),
        (long Since, int Count)
    > _seen = [];

    /// <summary>Returns whether the entry should be written.</summary>
    /// <param name="note">Text to append to the entry about suppressed entries, or empty.</param>
    public bool ShouldWrite<TState>(in LogEntry<TState> entry, out string note)
    {
        note = "";
        // Never suppress audit events that could not be stored, because this log is their only record.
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
                note =
                    seen.Count > MaxPerWindow ? $" ({seen.Count - MaxPerWindow} similar entries were suppressed)" : "";
                seen = (time.GetTimestamp(), 0);
            }

            seen.Count++;
            _seen[kind] = seen;
            if (seen.Count == MaxPerWindow)
            {
                note = " (similar entries are suppressed for a minute)";
            }

            return seen.Count <= MaxPerWindow;
        }
    }
}

/// <summary>Wraps a console formatter and masks secrets in its messages, values, scopes and exceptions.</summary>
internal sealed class MaskedFormatter(ConsoleFormatter inner) : ConsoleFormatter(inner.Name)
{
    public override void Write<TState>(
        in LogEntry<TState> logEntry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        using var buffer = new StringWriter();
        inner.Write(logEntry, scopeProvider, buffer);
        textWriter.Write(Masking.MaskSecrets(buffer.ToString()));
    }
}

/// <summary>Masks the secrets that appear in URLs and grain ids: UUIDs that grant access, pins and codes.</summary>
internal static partial class Masking
{
    /// <summary>
    /// Truncates each UUID to its first 8 digits, which is enough to identify it but not to use it. Pins and codes are
    /// recognized by their prefix and removed entirely, because they are too short to truncate.
    /// </summary>
    public static string MaskSecrets(string text)
    {
        var withoutUuids = Uuid()
            .Replace(text, match =>
                match.Groups["trace"].Success ? match.Value : string.Concat(match.ValueSpan[..8], "…")
            );
        return ShortSecret().Replace(withoutUuids, "${prefix}…");
    }

    /// <summary>
    /// Matches a UUID. The <c>trace</c> group marks trace ids, which look the same but are not secret.
    /// </summary>
    [GeneratedRegex(
        """(?<trace> trace=|TraceId:|"TraceId":")?[0-9A-Fa-f]{8}-?(?:[0-9A-Fa-f]{4}-?){3}[0-9A-Fa-f]{12}""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex Uuid();

    [GeneratedRegex(
        "(?<prefix>/file/|/print/files/|/static/|/pointage/code/|/pairings/|/print/members/|/print/printers/"
            + "|/ipp/print/|/join/(?:agent|user|link)/|/ended/|/bbb/room/|/demo/device/|print-file:|qr-token:|pairing:)"
            + """[0-9A-Za-z_-][^/\s"'?]*|(?<prefix>/apt_validity_check/)[^\s"'?]*""",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex ShortSecret();
}
