using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>A command that a kiosk acknowledges and then carries out.</summary>
public sealed record KioskCommand(
    Guid Id,
    [property: JsonConverter(typeof(KioskCommand.NameConverter))] TerminalCommand Command
)
{
    internal sealed class NameConverter() : JsonStringEnumConverter<TerminalCommand>(JsonNamingPolicy.CamelCase);
}
