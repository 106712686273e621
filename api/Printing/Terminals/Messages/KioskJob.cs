using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>A job that a kiosk acknowledges and then prints.</summary>
/// <param name="IsBadge">Whether it is an attendee's badge, which prints without appearing on the screen.</param>
public sealed record KioskJob(Guid Id, ImmutableArray<KioskJobFile> Files, bool IsBadge)
{
    internal static KioskJob From(TerminalQueueItem item) =>
        new(item.Id, [.. item.Files.Select(KioskJobFile.From)], BadgeJob.IsBadge(item));
}

/// <summary>A file of a kiosk's job.</summary>
/// <param name="Filename">The stored name, with which the kiosk downloads the file.</param>
/// <param name="Name">The name that the sender gave the file.</param>
public sealed record KioskJobFile(
    string Filename,
    [property: JsonConverter(typeof(AsciiStringConverter))] string Name,
    int Sheets,
    PrintOptions Options
)
{
    internal static KioskJobFile From(QueuedFile file) => new(file.StoredName, file.Name, file.Sheets, file.Options);
}
