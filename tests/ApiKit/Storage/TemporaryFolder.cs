namespace Actors.ApiKit;

/// <summary>A temporary folder that is deleted on disposal.</summary>
public sealed class TemporaryFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("actors-storage-").FullName;

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
