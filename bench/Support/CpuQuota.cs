namespace Actors.Bench.Support;

/// <summary>Limits the CPU time of each of several processes until it is disposed. It uses cgroups, version 1 or 2.</summary>
internal sealed class CpuQuota : IDisposable
{
    private const string Version1Root = "/sys/fs/cgroup/cpu";
    private const string Version2Root = "/sys/fs/cgroup";

    /// <summary>The default period of 100 ms would pause a process for so long that it waits more than it computes.</summary>
    private const int PeriodMicroseconds = 20_000;

    private static readonly bool s_isVersion1 = File.Exists($"{Version1Root}/cpu.cfs_quota_us");

    private readonly List<(int ProcessId, string Group, string FormerGroup)> _limited = [];

    public CpuQuota(IEnumerable<int> processIds, double coresEach)
    {
        var quota = (int)(coresEach * PeriodMicroseconds);
        foreach (var id in processIds)
        {
            var group = Directory.CreateDirectory($"{Root}/actors-bench-{id}").FullName;
            _limited.Add((id, group, FindGroup(id)));
            if (s_isVersion1)
            {
                File.WriteAllText($"{group}/cpu.cfs_period_us", $"{PeriodMicroseconds}");
                File.WriteAllText($"{group}/cpu.cfs_quota_us", $"{quota}");
            }
            else
            {
                File.WriteAllText($"{group}/cpu.max", $"{quota} {PeriodMicroseconds}");
            }

            File.WriteAllText($"{group}/cgroup.procs", $"{id}");
        }
    }

    public static bool IsAvailable => Environment.IsPrivilegedProcess && (s_isVersion1 || HasVersion2Controller());

    private static string Root => s_isVersion1 ? Version1Root : Version2Root;

    public void Dispose()
    {
        foreach (var (id, group, formerGroup) in _limited)
        {
            if (Directory.Exists($"/proc/{id}"))
            {
                File.WriteAllText($"{formerGroup}/cgroup.procs", $"{id}");
            }

            Directory.Delete(group);
        }
    }

    private static bool HasVersion2Controller()
    {
        const string Controllers = $"{Version2Root}/cgroup.subtree_control";
        return File.Exists(Controllers)
            && File.ReadAllText(Controllers).Split().Contains("cpu", StringComparer.Ordinal);
    }

    /// <remarks>Each line has the form <c>number:controllers:path</c>. Version 2 names no controllers.</remarks>
    private static string FindGroup(int processId)
    {
        var controller = s_isVersion1 ? "cpu" : "";
        var fields = File.ReadLines($"/proc/{processId}/cgroup")
            .Select(line => line.Split(':', 3))
            .First(fields => fields[1].Split(',').Contains(controller, StringComparer.Ordinal));
        return Root + fields[2];
    }
}
