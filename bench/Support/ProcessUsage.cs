namespace Actors.Bench.Support;

/// <summary>The resources that a process has used so far.</summary>
/// <param name="CpuTime">The total CPU time.</param>
/// <param name="BytesWritten">The bytes written to disk on Linux, or 0 on other systems.</param>
/// <param name="BytesRead">
/// The bytes read from files and sockets on Linux, including those from the page cache, or 0 on other systems.
/// </param>
internal sealed record ProcessUsage(TimeSpan CpuTime, long BytesWritten, long BytesRead)
{
    public static ProcessUsage Read(int id)
    {
        using var process = Process.GetProcessById(id);
        return new(process.TotalProcessorTime, ReadIoCounter(id, "write_bytes:"), ReadIoCounter(id, "rchar:"));
    }

    /// <summary>Returns the usage since an earlier reading.</summary>
    public ProcessUsage Since(ProcessUsage earlier) =>
        new(CpuTime - earlier.CpuTime, BytesWritten - earlier.BytesWritten, BytesRead - earlier.BytesRead);

    private static long ReadIoCounter(int id, string label)
    {
        var file = $"/proc/{id}/io";
        var line = File.Exists(file)
            ? File.ReadLines(file).FirstOrDefault(line => line.StartsWith(label, StringComparison.Ordinal))
            : null;
        return line is null ? 0 : long.Parse(line.AsSpan(label.Length), CultureInfo.InvariantCulture);
    }
}
