namespace Actors.Storage;

/// <summary>
/// Stores uploads in the database, in chunks, so that every process of a cluster can read them and database backups
/// include them.
/// </summary>
internal sealed class TableFileStore(Tables tables, UploadStorage uploads, string dataPath, TimeProvider time)
    : IFileStore
{
    private const int ChunkBytes = 256 << 10;
    private const int DeleteBatchSize = 64;

    public string SpoolFolder { get; } = OwnerOnlyFile.CreateFolder(Path.Combine(Path.GetFullPath(dataPath), "spool"));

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

    /// <summary>
    /// Stores a stream as a file. <paramref name="savedAt"/> determines when the file is old enough to be deleted.
    /// </summary>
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
                $"INSERT INTO {uploads.ChunkTable} (name, ordinal, content, saved_at) "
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
            $"INSERT INTO {uploads.ContentTable} (name, length, chunks, saved_at) "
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
                $"SELECT length, chunks FROM {uploads.ContentTable} WHERE name = @name",
                new { name },
                (ContentRow row) =>
                    new ChunkStream(row.Length, row.Chunks, (ordinal, cancel) => ReadChunkAsync(name, ordinal, cancel)),
                cancellationToken
            )
            : null;

    public async ValueTask DeleteAsync(string name, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"DELETE FROM {uploads.ContentTable} WHERE name = @name; "
                + $"DELETE FROM {uploads.ChunkTable} WHERE name = @name",
            new { name },
            cancellationToken
        );

    public async ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        var contents = await DeleteAllAsync(
            $"DELETE FROM {uploads.ContentTable} WHERE name IN "
                + $"(SELECT name FROM {uploads.ContentTable} WHERE saved_at < @before LIMIT @limit)"
        );
        await DeleteAllAsync(
            $"DELETE FROM {uploads.ChunkTable} WHERE (name, ordinal) IN "
                + $"(SELECT name, ordinal FROM {uploads.ChunkTable} WHERE saved_at < @before LIMIT @limit)"
        );
        return contents;

        Task<int> DeleteAllAsync(string sql) =>
            Tables.DeleteInBatchesAsync(
                limit => tables.WriteAsync(sql, new { before, limit }, cancellationToken),
                DeleteBatchSize
            );
    }

    private async ValueTask<byte[]> ReadChunkAsync(string name, int ordinal, CancellationToken cancellationToken) =>
        await tables.FindAsync<byte[]>(
            $"SELECT content FROM {uploads.ChunkTable} WHERE name = @name AND ordinal = @ordinal",
            new { name, ordinal },
            cancellationToken
        ) ?? throw new IOException("The file was deleted while it was being read.");

    private sealed record ContentRow(long Length, int Chunks);

    /// <summary>Streams a stored file, keeping one chunk in memory at a time.</summary>
    private sealed class ChunkStream(long length, int chunks, Func<int, CancellationToken, ValueTask<byte[]>> read)
        : AsyncReadStream
    {
        private ReadOnlyMemory<byte> _remaining;
        private int _nextChunkIndex;

        public override long Length => length;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (_remaining.IsEmpty && _nextChunkIndex < chunks)
            {
                _remaining = await read(_nextChunkIndex, cancellationToken);
                _nextChunkIndex++;
            }

            var count = Math.Min(_remaining.Length, buffer.Length);
            _remaining[..count].CopyTo(buffer);
            _remaining = _remaining[count..];
            return count;
        }
    }
}
