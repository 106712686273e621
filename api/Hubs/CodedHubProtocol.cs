using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace Actors.Api.Hubs;

/// <summary>
/// The JSON hub protocol whose errors begin with their code. The framework puts words of its own before the message of
/// a <see cref="HubException"/>, and has no code at all for calls that it refuses itself.
/// </summary>
internal sealed class CodedHubProtocol(IOptions<JsonHubProtocolOptions> options) : IHubProtocol
{
    /// <summary>Larger than any synchronisation that a page makes over the hub; more goes by HTTP.</summary>
    public const int MaxMessageBytes = 1 << 20;

    private const string Marker = "HubException: ";

    private static readonly SearchValues<char> CodeCharacters = SearchValues.Create("abcdefghijklmnopqrstuvwxyz_");

    private readonly JsonHubProtocol _json = new(options);

    public string Name => _json.Name;

    public int Version => _json.Version;

    public TransferFormat TransferFormat => _json.TransferFormat;

    public bool IsVersionSupported(int version) => _json.IsVersionSupported(version);

    public ReadOnlyMemory<byte> GetMessageBytes(HubMessage message) => _json.GetMessageBytes(WithCode(message));

    public void WriteMessage(HubMessage message, IBufferWriter<byte> output) =>
        _json.WriteMessage(WithCode(message), output);

    /// <summary>Ends the connection of who sends too much or no message: what follows could not be told from the rest of it.</summary>
    public bool TryParseMessage(
        ref ReadOnlySequence<byte> input,
        IInvocationBinder binder,
        [NotNullWhen(true)] out HubMessage? message
    )
    {
        if (input.Length > MaxMessageBytes && input.Slice(0, MaxMessageBytes).PositionOf(HubRecords.Separator) is null)
        {
            throw HubProblems.Refuse(
                Problem.TooLarge,
                $"A message has {MaxMessageBytes} bytes at most; hand in more scans by HTTP."
            );
        }

        try
        {
            return _json.TryParseMessage(ref input, binder, out message);
        }
        catch (InvalidDataException)
        {
            throw HubProblems.Refuse(Problem.Malformed);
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

    private static string WithCode(string error, Problem otherwise)
    {
        var at = error.IndexOf(Marker, StringComparison.Ordinal);
        var text = at < 0 ? error : error[(at + Marker.Length)..];
        return HasCode(text) ? text : $"{otherwise.Code}: {text}";
    }

    private static bool HasCode(string text)
    {
        var end = text.IndexOf(": ", StringComparison.Ordinal);
        return end > 0 && !text.AsSpan(0, end).ContainsAnyExcept(CodeCharacters);
    }
}

/// <summary>Records of the JSON hub protocol, written once and sent to any number of connections.</summary>
internal static class HubRecords
{
    public const string Protocol = "json";
    public const byte Separator = 0x1E;

    /// <summary>A call of a method of the page, whose one argument is an object.</summary>
    public static SerializedHubMessage Invocation(string target, Action<Utf8JsonWriter> members) => Call(target, json =>
        {
            json.WriteStartObject();
            members(json);
            json.WriteEndObject();
        });

    /// <summary>A call of a method of the page with one argument, whose members are in camel case.</summary>
    public static SerializedHubMessage Call(string target, object argument) =>
        Call(target, json => JsonSerializer.Serialize(json, argument, JsonSerializerOptions.Web));

    public static SerializedHubMessage Call(string target, Action<Utf8JsonWriter> argument)
    {
        var record = new ArrayBufferWriter<byte>(1_024);
        using (var json = new Utf8JsonWriter(record))
        {
            json.WriteStartObject();
            json.WriteNumber("type"u8, HubProtocolConstants.InvocationMessageType);
            json.WriteString("target"u8, target);
            json.WriteStartArray("arguments"u8);
            argument(json);
            json.WriteEndArray();
            json.WriteEndObject();
        }

        record.Write([Separator]);
        return new SerializedHubMessage([new SerializedMessage(Protocol, record.WrittenMemory)]);
    }
}
