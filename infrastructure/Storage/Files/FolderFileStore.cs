using System.Buffers;

namespace Actors.Storage;

/// <summary>Stores uploads as files in a folder, which is either local or shared by all processes.</summary>
public sealed class FolderFileStore(string folder) : IFileStore
{
    /// <summary>The subfolder of the data folder that is used unless an upload folder is configured.</summary>
    public const string DefaultFolderName = "files";
    private const int MaxNameLength = 200;
    private const string UnavailableMessage = "The upload folder is unavailable.";

    private static readonly SearchValues<char> s_allowedNameCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_."
    );

    public string SpoolFolder { get; } =
        OwnerOnlyFile.CreateFolder(Path.Combine(OwnerOnlyFile.CreateFolder(Path.GetFullPath(folder)), ".spool"));

    /// <summary>Returns whether a name is a plain file name that cannot escape the folder.</summary>
    public static bool IsSafeName(string name) =>
        name.Length is > 0 and <= MaxNameLength
        && name[0] != '.'
        && !name.AsSpan().ContainsAnyExcept(s_allowedNameCharacters);

    /// <summary>Deletes the files last written before a given time and returns how many were deleted.</summary>
    public static int DeleteOldFiles(string folder, DateTimeOffset before, CancellationToken cancellationToken)
    {
        var count = 0;
        Exception? firstFailure = null;
        foreach (var file in new DirectoryInfo(folder).EnumerateFiles())
        {
            cancellationToken.ThrowIfCancellationRequested();
            try
            {
                if (file.LastWriteTimeUtc < before.UtcDateTime)
                {
                    file.Delete();
                    count++;
                }
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                firstFailure ??= exception;
            }
        }

        if (firstFailure is not null)
        {
            throw new IOException("An old file could not be deleted.", firstFailure);
        }

        return count;
    }

    public async ValueTask SaveAsync(string name, string path, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        // Move before flushing, so that the file system writes its journal once instead of twice. Do not cancel after
        // the move: the file is already stored, and the caller needs to know that.
        try
        {
            File.Move(path, GetPath(name), overwrite: false);
            await FileFlush.FlushFileAsync(GetPath(name));
            FileFlush.FlushFolder(folder);
        }
        catch (IOException exception) when (exception is not FileNotFoundException)
        {
            throw new DependencyUnavailableException(UnavailableMessage, exception);
        }
    }

    public ValueTask<Stream?> OpenAsync(string name, CancellationToken cancellationToken)
    {
        if (!IsSafeName(name))
        {
            return ValueTask.FromResult<Stream?>(null);
        }

        try
        {
            return ValueTask.FromResult<Stream?>(
                new FileStream(
                    GetPath(name),
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.Read | FileShare.Delete,
                    bufferSize: 0,
                    FileOptions.Asynchronous | FileOptions.SequentialScan
                )
            );
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return ValueTask.FromResult<Stream?>(null);
        }
        catch (IOException exception)
        {
            throw new DependencyUnavailableException(UnavailableMessage, exception);
        }
    }

    public ValueTask DeleteAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            File.Delete(GetPath(name));
            return ValueTask.CompletedTask;
        }
        catch (IOException exception)
        {
            throw new DependencyUnavailableException(UnavailableMessage, exception);
        }
    }

    public ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        ValueTask.FromResult(DeleteOldFiles(folder, before, cancellationToken));

    private string GetPath(string name) =>
        IsSafeName(name)
            ? Path.Combine(folder, name)
            : throw new ArgumentException("The name is not a valid file name.", nameof(name));
}
