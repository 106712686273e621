using System.Buffers;

namespace Actors.Api.Formats;

/// <summary>A buffer and JSON writer for one response, pooled per thread.</summary>
public sealed class JsonBuffer : IDisposable
{
    private const int MaxPooledBytes = 64 << 10;

    [ThreadStatic]
    private static JsonBuffer? s_cachedInstance;

    private readonly ArrayBufferWriter<byte> _bytes = new(1 << 10);

    private JsonBuffer() => Json = new Utf8JsonWriter(_bytes);

    public Utf8JsonWriter Json { get; }

    /// <summary>Flushes the writer and returns the bytes, which are valid until the buffer is disposed.</summary>
    public ReadOnlyMemory<byte> FlushAndGetBytes()
    {
        Json.Flush();
        return _bytes.WrittenMemory;
    }

    public static JsonBuffer Rent()
    {
        var free = s_cachedInstance;
        s_cachedInstance = null;
        return free ?? new JsonBuffer();
    }

    /// <summary>Returns the buffer to the pool. Large buffers are discarded to free their memory.</summary>
    public void Dispose()
    {
        if (_bytes.Capacity > MaxPooledBytes)
        {
            Json.Dispose();
            return;
        }

        _bytes.ResetWrittenCount();
        Json.Reset();
        s_cachedInstance = this;
    }
}
