namespace Actors.SystemKit;

/// <summary>
/// Limits the memory of a child process with a control group, as a container does. Without root or the memory
/// controller of cgroup v1, it limits only the heap, to the share that Actors would use in such a container.
/// </summary>
public sealed class MemoryLimit : IDisposable
{
    private const string ControllerFolder = "/sys/fs/cgroup/memory";
    private const string ControllerField = ":memory:";

    private readonly long _bytes;
    private readonly string? _group;

    public MemoryLimit(int megabytes)
    {
        _bytes = (long)megabytes << 20;
        _group = TryCreateGroup(_bytes);
    }

    public string Description =>
        _group is null
            ? $"GCHeapHardLimit of {HeapBytes >> 20} MB, without a limit on the process"
            : $"control group of {_bytes >> 20} MB";

    /// <summary>The command that runs its arguments within the limit. .NET reads the limit only when it starts.</summary>
    public string[] Launcher =>
        _group is null
            ? ["env", $"DOTNET_GCHeapHardLimit=0x{HeapBytes:X}"]
            : ["sh", "-c", "echo $$ > \"$0\" && exec \"$@\"", Path.Combine(_group, "cgroup.procs")];

    private long HeapBytes => _bytes * 55 / 100;

    /// <summary>Removes the control group. Its process must have exited.</summary>
    public void Dispose()
    {
        if (_group is not null)
        {
            Directory.Delete(_group);
        }
    }

    /// <summary>Creates a group below that of this process, so that the limits of this process still apply.</summary>
    private static string? TryCreateGroup(long bytes)
    {
        var own = File.ReadLines("/proc/self/cgroup")
            .FirstOrDefault(line => line.Contains(ControllerField, StringComparison.Ordinal));
        var parent = ControllerFolder + own?.Split(ControllerField)[1];
        if (own is null || !Directory.Exists(parent))
        {
            return null;
        }

        try
        {
            var group = Directory.CreateDirectory(Path.Combine(parent, $"actors-bench-{Guid.NewGuid():N}"));
            File.WriteAllText(
                Path.Combine(group.FullName, "memory.limit_in_bytes"),
                bytes.ToString(CultureInfo.InvariantCulture)
            );
            return group.FullName;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
