using System.Buffers;
using System.Runtime.InteropServices;
using Actors.Printing;
using Microsoft.Win32.SafeHandles;

namespace Actors.Storage;

/// <summary>Creates files and folders that only the current user can access.</summary>
internal static class OwnerFile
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

/// <summary>Flushes files and directories to disk (fsync).</summary>
internal static class FileFlush
{
    public static async ValueTask FlushFileAsync(string path)
    {
        await using var file = new FileStream(
            path,
            FileMode.Open,
            FileAccess.ReadWrite,
            FileShare.ReadWrite,
            bufferSize: 0,
            FileOptions.Asynchronous
        );
        file.Flush(flushToDisk: true);
    }

    /// <summary>
    /// Flushes a directory so that created and renamed files survive a crash. Does nothing on Windows.
    /// </summary>
    public static void FlushFolder(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        const int readOnly = 0;
        using var handle = OpenFolder(folder, readOnly);
        if (handle.IsInvalid || Sync(handle) != 0)
        {
            throw new IOException(
                $"The folder {folder} could not be flushed to disk (error {Marshal.GetLastPInvokeError()})."
            );
        }
    }

#pragma warning disable SYSLIB1054, CA2101 // LibraryImport would require unsafe code. The path is marshalled as UTF-8.
    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern SafeFileHandle OpenFolder([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Sync(SafeFileHandle handle);
#pragma warning restore SYSLIB1054, CA2101
}

/// <summary>Stores uploads as files in a folder, which is either local or shared by all processes.</summary>
internal sealed class FolderFileStore(string folder) : IFileStore
{
    /// <summary>The subfolder of the data folder that is used unless an upload folder is configured.</summary>
    public const string DefaultName = "files";
    private const int MaxNameLength = 200;

    /// <summary>The extra time for which spool files are kept. Older ones were left by interrupted uploads.</summary>
    private static readonly TimeSpan s_spoolAge = TimeSpan.FromDays(1);

    private static readonly SearchValues<char> s_allowed = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_."
    );

    public string Spool { get; } =
        OwnerFile.CreateFolder(Path.Combine(OwnerFile.CreateFolder(Path.GetFullPath(folder)), ".spool"));

    /// <summary>Returns whether a name is a plain file name that cannot escape the folder.</summary>
    public static bool IsSafeName(string name) =>
        name.Length is > 0 and <= MaxNameLength && name[0] != '.' && !name.AsSpan().ContainsAnyExcept(s_allowed);

    /// <summary>Deletes the files last written before a given time and returns how many were deleted.</summary>
    public static int DeleteOld(string folder, DateTimeOffset before, CancellationToken cancellationToken)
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
        // Move before flushing: one file system commit then covers content and name, which makes the second flush
        // cheap. Cancellation is ignored after the move, because the caller would not know that the file was stored.
        File.Move(path, GetPath(name), overwrite: false);
        await FileFlush.FlushFileAsync(GetPath(name));
        FileFlush.FlushFolder(folder);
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
    }

    public ValueTask DeleteAsync(string name, CancellationToken cancellationToken)
    {
        File.Delete(GetPath(name));
        return ValueTask.CompletedTask;
    }

    public ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var spoolBefore = before > DateTimeOffset.MinValue + s_spoolAge ? before - s_spoolAge : before;
        return ValueTask.FromResult(
            DeleteOld(folder, before, cancellationToken) + DeleteOld(Spool, spoolBefore, cancellationToken)
        );
    }

    private string GetPath(string name) =>
        IsSafeName(name)
            ? Path.Combine(folder, name)
            : throw new ArgumentException("The name is not a valid file name.", nameof(name));
}

/// <summary>
/// Stores uploads in the database, in chunks, so that every process of a cluster can read them and database backups
/// include them.
/// </summary>
internal sealed class TableFileStore(Tables tables, string dataPath, TimeProvider time) : IFileStore
{
    private const int ChunkBytes = 256 << 10;
    private const int DeleteBatchSize = 64;

    public string Spool { get; } = OwnerFile.CreateFolder(Path.Combine(Path.GetFullPath(dataPath), "spool"));

    public async ValueTask SaveAsync(string name, string path, CancellationToken cancellationToken)
    {
        await using var file = new FileStream(
            path,
            FileMode.Open,
            FileAccess.Read,
            FileShare.Read,
            bufferSize: 0,
            FileOptions.Asynchronous | FileOptions.SequentialScan | FileOptions.DeleteOnClose
        );
        await SaveAsync(name, file, time.GetUtcNow(), cancellationToken);
    }

    /// <summary>Stores a stream with the given timestamp, which determines when it is deleted.</summary>
    public async Task SaveAsync(
        string name,
        Stream content,
        DateTimeOffset savedAt,
        CancellationToken cancellationToken
    )
    {
        var chunk = new byte[ChunkBytes];
        var length = 0L;
        var chunks = 0;
        while (true)
        {
            var read = await content.ReadAtLeastAsync(chunk, ChunkBytes, throwOnEndOfStream: false, cancellationToken);
            if (read == 0)
            {
                break;
            }

            await tables.WriteAsync(
                "INSERT INTO print_chunk (name, ordinal, content, saved_at) "
                    + "VALUES (@name, @chunks, @content, @savedAt) ON CONFLICT DO NOTHING",
                new
                {
                    name,
                    chunks,
                    content = chunk[..read],
                    savedAt,
                },
                cancellationToken
            );
            length += read;
            chunks++;
        }

        await tables.WriteAsync(
            "INSERT INTO print_content (name, length, chunks, saved_at) "
                + "VALUES (@name, @length, @chunks, @savedAt) ON CONFLICT DO NOTHING",
            new
            {
                name,
                length,
                chunks,
                savedAt,
            },
            cancellationToken
        );
    }

    public async ValueTask<Stream?> OpenAsync(string name, CancellationToken cancellationToken) =>
        FolderFileStore.IsSafeName(name)
            ? await tables.FindAsync(
                "SELECT length, chunks FROM print_content WHERE name = @name",
                new { name },
                row => new ChunkStream(row.GetInt64(0), row.GetInt32(1), (ordinal, cancel) =>
                    ReadAsync(name, ordinal, cancel)
                ),
                cancellationToken
            )
            : null;

    public async ValueTask DeleteAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_content WHERE name = @name; DELETE FROM print_chunk WHERE name = @name",
            new { name },
            cancellationToken
        );

    public async ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var contents = await DeleteAllAsync(
            "DELETE FROM print_content WHERE name IN "
                + "(SELECT name FROM print_content WHERE saved_at < @before LIMIT @limit)"
        );
        await DeleteAllAsync(
            "DELETE FROM print_chunk WHERE (name, ordinal) IN "
                + "(SELECT name, ordinal FROM print_chunk WHERE saved_at < @before LIMIT @limit)"
        );
        FolderFileStore.DeleteOld(Spool, before, cancellationToken);
        return contents;

        Task<int> DeleteAllAsync(string sql) =>
            Tables.DeleteInBatchesAsync(
                limit => tables.WriteAsync(sql, new { before, limit }, cancellationToken),
                DeleteBatchSize
            );
    }

    private async ValueTask<byte[]> ReadAsync(string name, int ordinal, CancellationToken cancellationToken) =>
        await tables.FindAsync(
            "SELECT content FROM print_chunk WHERE name = @name AND ordinal = @ordinal",
            new { name, ordinal },
            row => row.Bytes(0),
            cancellationToken
        ) ?? throw new IOException("The file was deleted while it was being read.");

    /// <summary>Streams a stored file, keeping one chunk in memory at a time.</summary>
    private sealed class ChunkStream(long length, int chunks, Func<int, CancellationToken, ValueTask<byte[]>> read)
        : ReadStream
    {
        private ReadOnlyMemory<byte> _remaining;
        private int _next;

        public override long Length => length;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (_remaining.IsEmpty && _next < chunks)
            {
                _remaining = await read(_next, cancellationToken);
                _next++;
            }

            var count = Math.Min(_remaining.Length, buffer.Length);
            _remaining[..count].CopyTo(buffer);
            _remaining = _remaining[count..];
            return count;
        }
    }
}

/// <summary>The base class for read-only, forward-only streams that support only asynchronous reads.</summary>
internal abstract class ReadStream : Stream
{
    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public abstract override ValueTask<int> ReadAsync(
        Memory<byte> buffer,
        CancellationToken cancellationToken = default
    );

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) =>
        throw new NotSupportedException("Synchronous reads are not supported. Use ReadAsync.");

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
