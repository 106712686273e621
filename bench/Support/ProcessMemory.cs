namespace Actors.Bench.Support;

/// <summary>The memory of a Linux process, in megabytes.</summary>
/// <param name="Resident">The resident size, which includes mapped program files.</param>
/// <param name="Anonymous">The part of the resident size that the kernel cannot reclaim.</param>
internal sealed record ProcessMemory(long Resident, long Anonymous, long PeakResident)
{
    public static ProcessMemory Read(int id)
    {
        var status = File.ReadAllLines($"/proc/{id}/status");
        return new(GetMegabytes("VmRSS:"), GetMegabytes("RssAnon:"), GetMegabytes("VmHWM:"));

        long GetMegabytes(string name)
        {
            var line = status.First(candidate => candidate.StartsWith(name, StringComparison.Ordinal));
            return long.Parse(line[name.Length..^"kB".Length], CultureInfo.InvariantCulture) >> 10;
        }
    }
}
