namespace Actors.Printing;

/// <summary>A file that was cancelled or removed from a job, which a print-api terminal may still try to download.</summary>
/// <param name="NameHash">A hash of the stored name. The name itself is long, and allows a download.</param>
/// <param name="Until">When the file has expired, and every download must have ended.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.withdrawn-file")]
internal sealed record WithdrawnFile(Guid NameHash, DateTimeOffset Until)
{
    public static Guid HashName(string storedName) => HashedUuid.Create(Encoding.UTF8.GetBytes(storedName));
}
