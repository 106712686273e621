namespace Actors.Bench.Support;

/// <summary>Measures the disk's fsync rate, which is the upper bound for durable commits.</summary>
internal static class DiskSync
{
    private const int FileBytes = 32 << 20;
    private static readonly int[] s_blockSizes = [4 << 10, 64 << 10, 256 << 10];
    private static readonly TimeSpan s_measurementDuration = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Prints how many blocks per second can be written and flushed to disk, using a file in the given folder.
    /// </summary>
    public static void MeasureAndPrint(string folder)
    {
        var path = Path.Combine(folder, "sync.tmp");
        using var file = new FileStream(
            path,
            FileMode.Create,
            FileAccess.Write,
            FileShare.None,
            bufferSize: 0,
            FileOptions.DeleteOnClose
        );
        var bytes = new byte[s_blockSizes[^1]];
        Random.Shared.NextBytes(bytes);
        for (var at = 0; at < FileBytes; at += bytes.Length)
        {
            file.Write(bytes);
        }

        file.Flush(flushToDisk: true);
        foreach (var size in s_blockSizes)
        {
            var count = 0;
            var started = Stopwatch.GetTimestamp();
            for (; Stopwatch.GetElapsedTime(started) < s_measurementDuration; count++)
            {
                file.Position = (long)count * size % (FileBytes - size);
                file.Write(bytes, 0, size);
                file.Flush(flushToDisk: true);
            }

            var rate = count / Stopwatch.GetElapsedTime(started).TotalSeconds;
            Console.WriteLine(
                $"{$"baseline: flushed disk writes of {size >> 10} KiB", -50} {rate, 9:0} a second, "
                    + $"{rate * size / 1_000_000:0} MB/s"
            );
        }
    }
}
