namespace Actors.Storage;

/// <summary>Lists, copies and moves the files of a folder of uploads, keys or databases.</summary>
internal static class FolderFiles
{
    public static List<string> ListNames(string? folder) =>
        Directory.Exists(folder)
            ?
            [
                .. new DirectoryInfo(folder)
                    .EnumerateFiles()
                    .Select(file => file.Name)
                    .Where(FolderFileStore.IsSafeName),
            ]
            : [];

    public static void Copy(string? from, string to)
    {
        foreach (var name in ListNames(from))
        {
            try
            {
                File.Copy(Path.Combine(from!, name), Path.Combine(OwnerOnlyFile.CreateFolder(to), name));
            }
            catch (FileNotFoundException)
            {
                // The file expired and was deleted after it was listed.
            }
        }
    }

    /// <summary>
    /// Moves the named files, and skips missing ones. Each file is flushed and its hash is verified, because a move to
    /// another disk copies the data and could corrupt it.
    /// </summary>
    public static async Task MoveAsync(string from, string to, IEnumerable<string> names)
    {
        foreach (var name in names.Where(name => File.Exists(Path.Combine(from, name))))
        {
            var source = Path.Combine(from, name);
            var target = Path.Combine(OwnerOnlyFile.CreateFolder(to), name);
            var hash = BackupArchive.ComputeFileHash(source);
            if (File.Exists(target) && BackupArchive.ComputeFileHash(target) == hash)
            {
                continue;
            }

            File.Move(source, target, overwrite: true);
            await FileFlush.FlushFileAsync(target);
            if (BackupArchive.ComputeFileHash(target) != hash)
            {
                throw new IOException($"{target} differs from the data that was written. Check the disk for faults.");
            }
        }

        if (Directory.Exists(to))
        {
            FileFlush.FlushFolder(to);
        }
    }

    /// <summary>Returns the size of the named files in bytes, and skips missing ones.</summary>
    public static long Measure(string folder, IEnumerable<string> names) =>
        names
            .Select(name => new FileInfo(Path.Combine(folder, name)))
            .Where(file => file.Exists)
            .Sum(file => file.Length);
}
