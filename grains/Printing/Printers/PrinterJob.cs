namespace Actors.Printing;

/// <summary>A document that was sent to a personal printer.</summary>
/// <param name="File">The ID of the file that is created from the document.</param>
/// <param name="User">The user name that the IPP client reported, or <c>mail</c> for an email attachment.</param>
/// <param name="Problem">The error code if the job was aborted.</param>
/// <param name="Pin">The file's PIN, or null if the file does not exist or has expired.</param>
public sealed record PrinterJob(
    int Id,
    Guid File,
    string Name,
    string User,
    DocumentSettings Settings,
    PrinterJobState State,
    string? Problem,
    DateTimeOffset CreatedAt,
    DateTimeOffset? EndedAt,
    string? Pin
)
{
    public bool HasEnded => State >= PrinterJobState.Canceled;
}
