using System.Data.Common;
using System.Diagnostics;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Formats each log entry as one human-readable line, with a stack trace for errors. For machine-readable logs, use
/// <c>--Logging:Console:FormatterName json</c>.
/// </summary>
internal sealed class LineFormatter(TimeProvider time) : ConsoleFormatter(FormatterName)
{
    public const string FormatterName = "line";

    private readonly RepeatedLogLimiter _repeats = new(time);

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

    /// <summary>
    /// Returns whether to print the exception's stack trace. It is printed for errors, except for outages that Orleans
    /// or Polly report.
    /// </summary>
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

    /// <summary>Summarizes an exception and its inner exceptions on one line, with the root cause last.</summary>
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
