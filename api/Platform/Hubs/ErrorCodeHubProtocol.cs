using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace Actors.Api.Hubs;

/// <summary>
/// Wraps SignalR's JSON protocol so that every error message starts with an error code, such as <c>invalid:</c>. For a
/// <see cref="HubException"/>, it removes the prefix that SignalR adds. For SignalR's own errors, it adds a code.
/// </summary>
internal sealed class ErrorCodeHubProtocol(IOptions<JsonHubProtocolOptions> options) : IHubProtocol
{
    /// <summary>
    /// The maximum size of a hub message. It fits the largest batch of scans that a reader sends over the hub. Readers
    /// send larger batches over HTTP.
    /// </summary>
    public const int MaxMessageBytes = 1 << 20;

    private const string HubExceptionPrefix = "HubException: ";

    private static readonly SearchValues<char> s_codeCharacters = SearchValues.Create("abcdefghijklmnopqrstuvwxyz_");

    private readonly JsonHubProtocol _json = new(options);

    public string Name => _json.Name;

    public int Version => _json.Version;

    public TransferFormat TransferFormat => _json.TransferFormat;

    public bool IsVersionSupported(int version) => _json.IsVersionSupported(version);

    public ReadOnlyMemory<byte> GetMessageBytes(HubMessage message) => _json.GetMessageBytes(WithCode(message));

    public void WriteMessage(HubMessage message, IBufferWriter<byte> output) =>
        _json.WriteMessage(WithCode(message), output);

    /// <summary>
    /// Parses the next message. An oversized or malformed message closes the connection, because the start of the
    /// following message cannot be determined.
    /// </summary>
    public bool TryParseMessage(
        ref ReadOnlySequence<byte> input,
        IInvocationBinder binder,
        [NotNullWhen(true)] out HubMessage? message
    )
    {
        if (input.Length > MaxMessageBytes && input.Slice(0, MaxMessageBytes).PositionOf(HubMessages.Separator) is null)
        {
            throw HubProblems.CreateException(
                Problem.TooLarge,
                Translatable(
                    "A message must not exceed {max} bytes. Send larger batches of scans over HTTP.",
                    MaxMessageBytes
                )
            );
        }

        try
        {
            return _json.TryParseMessage(ref input, binder, out message);
        }
        catch (InvalidDataException)
        {
            throw HubProblems.CreateException(Problem.Malformed);
        }
    }

    private static HubMessage WithCode(HubMessage message) =>
        message switch
        {
            CompletionMessage { Error: { } error, InvocationId: { } id } completion => new CompletionMessage(
                id,
                WithCode(error, Problem.Invalid),
                result: null,
                hasResult: false
            )
            {
                Headers = completion.Headers,
            },
            CloseMessage { Error: { } error } close => new CloseMessage(
                WithCode(error, Problem.Internal),
                close.AllowReconnect
            ),
            _ => message,
        };

    private static string WithCode(string error, Problem fallback)
    {
        var at = error.IndexOf(HubExceptionPrefix, StringComparison.Ordinal);
        var text = at < 0 ? error : error[(at + HubExceptionPrefix.Length)..];
        return HasCode(text) ? text : $"{fallback.Code}: {text}";
    }

    private static bool HasCode(string text)
    {
        var end = text.IndexOf(": ", StringComparison.Ordinal);
        return end > 0 && !text.AsSpan(0, end).ContainsAnyExcept(s_codeCharacters);
    }
}
