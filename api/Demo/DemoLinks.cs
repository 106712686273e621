namespace Actors.Api.Demo;

/// <summary>
/// The IDs and tokens in the links that the <c>demo</c> command prints. They are random because they act as
/// credentials. They are saved to a file so that every run prints the same links.
/// </summary>
internal sealed record DemoLinks(
    IReadOnlyList<Guid> Readers,
    IReadOnlyList<Guid> Certificates,
    string? Terminal = null,
    string? Device = null
)
{
    private const string FileName = "demo.json";

    public static DemoLinks LoadOrCreate(DataOptions data, int readers, int certificates)
    {
        if (FileExists(data))
        {
            var saved = JsonSerializer.Deserialize<DemoLinks>(File.ReadAllBytes(Path.Combine(data.FullPath, FileName)));
            if (saved is not null && saved.Readers.Count == readers && saved.Certificates.Count == certificates)
            {
                return saved;
            }
        }

        var links = new DemoLinks(CreateGuids(readers), CreateGuids(certificates));
        links.Save(data);
        return links;
    }

    /// <summary>Returns whether the demo command has been run on this data directory.</summary>
    public static bool FileExists(DataOptions data) => File.Exists(Path.Combine(data.FullPath, FileName));

    /// <summary>Saves the links to a file that only the current OS user can read.</summary>
    public void Save(DataOptions data) =>
        OwnerOnlyFile.Write(Path.Combine(data.FullPath, FileName), JsonSerializer.SerializeToUtf8Bytes(this));

    private static Guid[] CreateGuids(int count) => [.. Enumerable.Range(0, count).Select(_ => Guid.NewGuid())];
}
