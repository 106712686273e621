namespace Actors.Bench.Support;

/// <summary>The resources that a process has used so far.</summary>
/// <param name="Processor">The total CPU time.</param>
/// <param name="Written">The bytes written to disk on Linux, or 0 on other systems.</param>
internal sealed record ProcessUsage(TimeSpan Processor, long Written)
{
    public static ProcessUsage Read(int id)
    {
        using var process = Process.GetProcessById(id);
        return new(process.TotalProcessorTime, ReadBytesWritten(id));
    }

    /// <summary>Returns the usage since an earlier reading.</summary>
    public ProcessUsage Since(ProcessUsage earlier) => new(Processor - earlier.Processor, Written - earlier.Written);

    private static long ReadBytesWritten(int id)
    {
        var file = $"/proc/{id}/io";
        var line = File.Exists(file)
            ? File.ReadLines(file).FirstOrDefault(line => line.StartsWith("write_bytes:", StringComparison.Ordinal))
            : null;
        return line is null ? 0 : long.Parse(line.AsSpan(line.IndexOf(':') + 1), CultureInfo.InvariantCulture);
    }
}
