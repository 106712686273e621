namespace Actors.Storage;

/// <summary>Creates files and folders that only the current user can access.</summary>
public static class OwnerOnlyFile
{
    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Creates a folder if it is missing and returns its path. An existing folder keeps its mode.</summary>
    public static string CreateFolder(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, OwnerReadWrite | UnixFileMode.UserExecute);
        }

        return path;
    }

    public static FileStream Open(string path, FileShare share)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.ReadWrite,
            Share = share,
            BufferSize = 0,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerReadWrite;
        }

        return new FileStream(path, options);
    }

    /// <summary>
    /// Locks a file exclusively, or returns null if another process holds the lock. The operating system releases the
    /// lock when the process exits, even after a crash.
    /// </summary>
    public static FileStream? TryLock(string path)
    {
        try
        {
            return Open(path, FileShare.None);
        }
        catch (IOException exception) when (exception.GetType() == typeof(IOException) && File.Exists(path))
        {
            return null;
        }
    }

    public static void Write(string path, string text) => Write(path, Encoding.UTF8.GetBytes(text));

    public static void Write(string path, byte[] content)
    {
        // Delete first, because an overwritten file would keep its old permissions.
        File.Delete(path);
        using var file = Open(path, FileShare.Read);
        file.Write(content);
        file.Flush(flushToDisk: true);
    }
}
