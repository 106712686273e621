using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Wraps a console formatter and masks secrets in its messages, values, scopes and exceptions. Libraries do not know
/// what is secret, so their scopes and most of their entries are first reduced to a <see cref="ScrubbedLogState"/>.
/// </summary>
internal sealed class MaskedFormatter(ConsoleFormatter inner, SecretMasker masker) : ConsoleFormatter(inner.Name)
{
    public override void Write<TState>(
        in LogEntry<TState> logEntry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        using var buffer = new StringWriter();
        var scopes = scopeProvider is null ? null : new ScrubbedScopes(scopeProvider);
        if (NeedsScrubbing(logEntry))
        {
            inner.Write(Scrub(logEntry), scopes, buffer);
        }
        else
        {
            inner.Write(logEntry, scopes, buffer);
        }

        textWriter.Write(masker.MaskSecrets(buffer.ToString()));
    }

    /// <summary>
    /// Other warnings and errors keep their values, because operators need them to diagnose a cluster.
    /// <see cref="SecretMasker"/> masks the grain IDs in them.
    /// </summary>
    private static bool NeedsScrubbing<TState>(in LogEntry<TState> entry)
    {
        var category = entry.Category;
        if (category.StartsWith("Actors.", StringComparison.Ordinal) || category is "Microsoft.Hosting.Lifetime")
        {
            return false;
        }

        // ASP.NET Core quotes requests at every level. Orleans omits a call's arguments, but prints a response's value.
        return entry.LogLevel < LogLevel.Warning
            || category.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal)
            || entry.Formatter(entry.State, entry.Exception).Contains("Response [", StringComparison.Ordinal);
    }

    private static LogEntry<ScrubbedLogState> Scrub<TState>(in LogEntry<TState> entry)
    {
        var state = new ScrubbedLogState(entry.State);
        var message = state.ToString();
        var exception = entry.Exception;

        // Below Warning, an exception is the reason for rejecting some input, and its message may quote that input.
        if (exception is not null && entry.LogLevel < LogLevel.Warning)
        {
            message += $" | {exception.GetType().Name}";
            exception = null;
        }

        return new(entry.LogLevel, entry.Category, entry.EventId, state, exception, (_, _) => message);
    }

    private sealed class ScrubbedScopes(IExternalScopeProvider scopes) : IExternalScopeProvider
    {
        public void ForEachScope<TState>(Action<object?, TState> callback, TState state) =>
            scopes.ForEachScope((scope, passed) => callback(new ScrubbedLogState(scope), passed), state);

        public IDisposable Push(object? state) => scopes.Push(state);
    }
}
