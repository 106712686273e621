namespace Actors.Storage;

/// <summary>
/// The last backup that Actors made, as noted in the data folder. The note outlives a damaged database and a lost
/// backup disk. <c>deploy/systemd/copy-backup</c> reads its first line.
/// </summary>
/// <param name="Path">The full path of the backup.</param>
internal sealed record LastBackup(string Path, bool WasOnOtherDisk)
{
    public const string FileName = "last-backup";

    private const string OtherDisk = "other-disk";

    public static LastBackup? Read(DataOptions data)
    {
        try
        {
            var lines = File.ReadAllLines(System.IO.Path.Combine(data.FullPath, FileName));
            return lines is [var path, ..] ? new(path, lines.Contains(OtherDisk)) : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public void Write(DataOptions data)
    {
        var file = System.IO.Path.Combine(OwnerOnlyFile.CreateFolder(data.FullPath), FileName);
        OwnerOnlyFile.Write($"{file}.part", $"{Path}\n{(WasOnOtherDisk ? OtherDisk : "data-disk")}\n");
        File.Move($"{file}.part", file, overwrite: true);
    }
}
