namespace Actors.Printing;

/// <summary>A snapshot of a file to print.</summary>
/// <param name="StoredName">The content's name in the file store, or null before the upload.</param>
/// <param name="Pages">The number of pages, or 0 before the upload.</param>
/// <param name="Sheets">The number of sheets needed with the current options, or 0 before the upload.</param>
/// <param name="ExpiresAt">When the file expires and its PIN becomes free.</param>
/// <param name="IsGuest">Whether a guest sent the file. It then has no owner.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.file-info")]
public sealed record PrintFileInfo(
    Guid Id,
    string Pin,
    string Name,
    PrintOwner? Owner,
    PrintOptions Options,
    string? StoredName,
    int Pages,
    int Sheets,
    DateTimeOffset ExpiresAt,
    bool IsGuest = false
)
{
    public bool IsUploaded => StoredName is not null;

    /// <summary>Gets the ID to which prints are charged: a member's, <see cref="GuestAccount.Id"/>, or null.</summary>
    public long? QuotaAccount => IsGuest ? GuestAccount.Id : Owner?.Id;
}
