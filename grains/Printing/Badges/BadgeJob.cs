namespace Actors.Printing;

/// <summary>A request to print one badge. It holds no personal data: the PDF is rendered for the download.</summary>
/// <param name="Id">The ID of the job at the terminal.</param>
public sealed record BadgeJob(
    Guid Id,
    string Campaign,
    Guid Certificate,
    string Terminal,
    string Format,
    DateTimeOffset RequestedAt
)
{
    private const string NamePrefix = "badge-";
    private const string NameSuffix = ".pdf";

    /// <summary>Derives the ID of a job, so that a repeated request finds the same one.</summary>
    /// <param name="request">The ID of a request to reprint, or null for the badge of the first check-in.</param>
    public static Guid GetId(Guid certificate, Guid? request) =>
        HashedUuid.Create(Encoding.UTF8.GetBytes($"badge:{certificate:N}:{request:N}"));

    /// <summary>Returns the job's ID if this is the download name of a badge, otherwise null.</summary>
    public static Guid? ParseFileName(string name)
    {
        if (
            !name.StartsWith(NamePrefix, StringComparison.Ordinal)
            || !name.EndsWith(NameSuffix, StringComparison.Ordinal)
        )
        {
            return null;
        }

        return Guid.TryParseExact(name[NamePrefix.Length..^NameSuffix.Length], "N", out var id) ? id : null;
    }

    /// <summary>Returns whether an item in a terminal's queue is a badge.</summary>
    public static bool IsBadge(TerminalQueueItem item) => item.Files is [var file] && IsBadge(file);

    internal static bool IsBadge(QueuedFile file) => ParseFileName(file.StoredName) is not null;

    /// <summary>Creates an ordinary print job, whose file has no owner, PIN or name.</summary>
    internal QueuePrintJob ToCommand()
    {
        var file = new QueuedFile(
            File: Id,
            Pin: "",
            StoredName: $"{NamePrefix}{Id:N}{NameSuffix}",
            Options: PrintOptions.Default.WithExplicitPages(1),
            Sheets: 1,
            Owner: null,
            Print: Id,
            Name: "",
            ExpiresAt: null
        );
        return new QueuePrintJob(Id, Token: null, [file]);
    }
}
