using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>A message to a terminal on print-api's WebSocket. It has only the members that are set.</summary>
internal sealed record PrintApiFrame
{
    /// <summary>The full text of the current QR code. Every frame except an error has it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? QrToken { get; init; }

    /// <summary>The ID of the job or command, for a terminal that acknowledges them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Id { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Reboot { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ManualUpdate { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<PrintApiFrameFile>? Files { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Error { get; init; }
}

/// <summary>A file of a job on print-api's WebSocket.</summary>
/// <param name="Filename">The stored name, with which the terminal downloads the file.</param>
internal sealed record PrintApiFrameFile(string Filename, PrintOptions Options);
