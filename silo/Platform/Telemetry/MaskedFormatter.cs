using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Silo.Telemetry;

/// <summary>Wraps a console formatter and masks secrets in its messages, values, scopes and exceptions.</summary>
internal sealed class MaskedFormatter(ConsoleFormatter inner, SecretMasker masker) : ConsoleFormatter(inner.Name)
{
    public override void Write<TState>(
        in LogEntry<TState> logEntry,
        IExternalScopeProvider? scopeProvider,
        TextWriter textWriter
    )
    {
        using var buffer = new StringWriter();
        inner.Write(logEntry, scopeProvider, buffer);
        textWriter.Write(masker.MaskSecrets(buffer.ToString()));
    }
}
