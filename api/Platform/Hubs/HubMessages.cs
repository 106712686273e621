using System.Buffers;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace Actors.Api.Hubs;

/// <summary>Serializes JSON hub messages once, so that they can be sent to any number of connections.</summary>
public static class HubMessages
{
    public const string Protocol = "json";
    public const byte Separator = 0x1E;

    /// <summary>Creates a client method invocation whose single argument is an object with the given members.</summary>
    public static SerializedHubMessage CreateObjectInvocation(string target, Action<Utf8JsonWriter> members) =>
        CreateInvocation(target, json =>
        {
            json.WriteStartObject();
            members(json);
            json.WriteEndObject();
        });

    /// <summary>Creates a client method invocation with one argument, serialized with camel-case names.</summary>
    public static SerializedHubMessage CreateInvocation(string target, object argument) =>
        CreateInvocation(target, json => JsonSerializer.Serialize(json, argument, JsonSerializerOptions.Web));

    public static SerializedHubMessage CreateInvocation(string target, Action<Utf8JsonWriter> argument)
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
