using System.Runtime.InteropServices;

namespace Actors.Bench.Support;

/// <summary>The resources that a process has used so far.</summary>
/// <param name="CpuTime">The total CPU time.</param>
/// <param name="BytesWritten">The bytes written to disk on Linux, or 0 on other systems.</param>
/// <param name="BytesRead">
/// The bytes read from files and sockets on Linux, including those from the page cache, or 0 on other systems.
/// </param>
internal sealed record ProcessUsage(TimeSpan CpuTime, long BytesWritten, long BytesRead)
{
    public static ProcessUsage Read(int id) =>
        new(ReadCpuTime(id), ReadIoCounter(id, "write_bytes:"), ReadIoCounter(id, "rchar:"));

    /// <summary>Returns the usage since an earlier reading.</summary>
    public ProcessUsage Since(ProcessUsage earlier) =>
        new(CpuTime - earlier.CpuTime, BytesWritten - earlier.BytesWritten, BytesRead - earlier.BytesRead);

    /// <summary>
    /// On Linux, <see cref="Process.TotalProcessorTime"/> counts in steps of 10 ms, and this clock in nanoseconds.
    /// </summary>
    private static TimeSpan ReadCpuTime(int id)
    {
        if (OperatingSystem.IsLinux() && GetCpuClock(id, out var clock) == 0 && GetClockTime(clock, out var time) == 0)
        {
            return TimeSpan.FromSeconds(time.Seconds)
                + TimeSpan.FromTicks(time.Nanoseconds / TimeSpan.NanosecondsPerTick);
        }

        using var process = Process.GetProcessById(id);
        return process.TotalProcessorTime;
    }

    [DllImport("libc", EntryPoint = "clock_getcpuclockid")]
    private static extern int GetCpuClock(int processId, out int clock);

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int GetClockTime(int clock, out TimeSpec time);

    private static long ReadIoCounter(int id, string label)
    {
        var file = $"/proc/{id}/io";
        var line = File.Exists(file)
            ? File.ReadLines(file).FirstOrDefault(line => line.StartsWith(label, StringComparison.Ordinal))
            : null;
        return line is null ? 0 : long.Parse(line.AsSpan(label.Length), CultureInfo.InvariantCulture);
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct TimeSpec(long Seconds, long Nanoseconds);
}
